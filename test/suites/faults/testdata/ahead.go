package main

import (
	"fmt"
	"time"
)

// This file is added to the operator by clock_test.go, and so is time.Ahead to the standard library.
func init() {
	go func() {
		for {
			var seconds int64
			if _, err := fmt.Scan(&seconds); err != nil {
				return
			}
			time.Ahead.Store(seconds)
		}
	}()
}
