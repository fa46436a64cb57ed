package main

import (
	"os"
	"os/signal"
	"path/filepath"
	"runtime/pprof"
	"syscall"
)

// The process continuously writes a CPU profile into the folder $PROFILES. On each SIGUSR1, it finishes the profile,
// renames it to "ended", and starts a new one.
func init() {
	running, ended := filepath.Join(os.Getenv("PROFILES"), "running"), filepath.Join(os.Getenv("PROFILES"), "ended")
	begin := func() *os.File {
		file, err := os.Create(running)
		if err == nil {
			err = pprof.StartCPUProfile(file)
		}
		if err != nil {
			panic(err)
		}
		return file
	}
	file := begin()
	asked := make(chan os.Signal, 1)
	signal.Notify(asked, syscall.SIGUSR1)
	go func() {
		for range asked {
			pprof.StopCPUProfile()
			if err := file.Close(); err != nil {
				panic(err)
			}
			if err := os.Rename(running, ended); err != nil {
				panic(err)
			}
			file = begin()
		}
	}()
}
