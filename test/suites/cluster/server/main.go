// Command server is the only container of the cluster suite. It answers each request with its version, fails in a chosen way,
// or sends the load.
package main

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/signal"
	"syscall"
)

func main() {
	version := flag.String("version", "", "the answer to each request")
	port := flag.Int("port", 8080, "the port to listen on")
	status := flag.Int("status", http.StatusOK, "the status code of each answer")
	exitCode := flag.Int("exit", 0, "exit at once with this code")
	mebibytes := flag.Int("allocate", 0, "fill this many MiB of memory first")
	target := flag.String("load", "", "send requests to this URL, instead of serving")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
	defer stop()

	if *target != "" {
		sendLoad(ctx, *target)
		return
	}
	if *exitCode != 0 {
		log.Print("exiting on request")
		os.Exit(*exitCode)
	}
	log.Printf("filled %d bytes", len(bytes.Repeat([]byte{1}, *mebibytes<<20)))

	server := &http.Server{Addr: fmt.Sprint(":", *port), Handler: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(*status)
		fmt.Fprint(w, *version)
	})}
	go func() {
		log.Print(server.ListenAndServe())
		stop()
	}()
	<-ctx.Done()
	if err := server.Shutdown(context.Background()); err != nil {
		log.Fatal(err)
	}
}
