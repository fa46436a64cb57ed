package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"
)

const (
	interval       = time.Second / 20
	requestTimeout = 3 * time.Second
	// maxDuration ends the load even if nobody deletes its pod.
	maxDuration = 15 * time.Minute
)

// sendLoad prints one line for each request: the answer, or "failed:" and the cause. Each request opens a new connection, so that
// it passes through the Service's current rules, and Go does not retry it.
func sendLoad(ctx context.Context, url string) {
	ctx, cancel := context.WithTimeout(ctx, maxDuration)
	defer cancel()
	client := &http.Client{Timeout: requestTimeout, Transport: &http.Transport{DisableKeepAlives: true}}
	for range time.Tick(interval) {
		if ctx.Err() != nil {
			return
		}
		go func() { fmt.Println(ask(client, url)) }()
	}
}

func ask(client *http.Client, url string) string {
	response, err := client.Get(url)
	if err != nil {
		return "failed: " + err.Error()
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return "failed: " + response.Status
	}
	answer, err := io.ReadAll(response.Body)
	if err != nil {
		return "failed: " + err.Error()
	}
	return string(answer)
}
