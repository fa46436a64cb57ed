package main

import (
	"fmt"
	"time"
)

// clock_test.go adds this file to the operator's build, and adds time.Ahead to the standard library.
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
