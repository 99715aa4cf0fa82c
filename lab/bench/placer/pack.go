// Pack makes the calls of Packing.java on the machines under a prefix, and prints the placements a second.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"example.com/ordinal"
)

const callers = 256

var (
	row     = make([]byte, 256)
	numbers atomic.Int64
)

// place places a task, ends the previous one, and returns the new key.
func place(placer *ordinal.Placer, previous string) string {
	number := numbers.Add(1) - 1
	cores := number%8 + 1
	task := ordinal.Task{
		Key:      "task/" + strconv.FormatInt(number, 10),
		Value:    row,
		Size:     ordinal.Amounts{"cpu": 1000 * cores, "memory": 4096 * cores},
		Strategy: ordinal.Pack,
		By:       "cpu",
	}
	if previous != "" {
		task.Writes = &ordinal.Writes{}
		task.Writes.Delete(previous)
	}
	if _, err := placer.Place(context.Background(), task); err != nil {
		log.Fatal(err)
	}
	return task.Key
}

// forEachCaller runs all callers at once, and waits for them.
func forEachCaller(run func(caller int)) {
	var running sync.WaitGroup
	running.Add(callers)
	for caller := range callers {
		go func() {
			defer running.Done()
			run(caller)
		}()
	}
	running.Wait()
}

func main() {
	log.SetFlags(0)
	if len(os.Args) != 3 {
		log.Fatal("usage: pack PREFIX SECONDS")
	}
	window, err := time.ParseDuration(os.Args[2] + "s")
	if err != nil {
		log.Fatal(err)
	}
	client, err := ordinal.New()
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()
	placer, err := client.Placer(context.Background(), os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	defer placer.Close()

	var keys [callers]string
	forEachCaller(func(caller int) { keys[caller] = place(placer, "") })
	began := time.Now()
	forEachCaller(func(caller int) {
		for time.Since(began) < window {
			keys[caller] = place(placer, keys[caller])
		}
	})
	fmt.Println(float64(numbers.Load()-callers) / time.Since(began).Seconds())
}
