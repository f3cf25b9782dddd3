package main

import (
	"context"
	"fmt"
	"log"
	"strconv"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
)

// As in src/store/node-program.ts.
const writeInterval = 2 * time.Millisecond

// watchLatencies writes through one member, and returns the milliseconds until a watcher of another has each write.
func watchLatencies(writer, watcher *etcd.Client, prefix string, writes int) []float64 {
	watching, cancel := context.WithCancel(context.Background())
	defer cancel()
	responses := watcher.Watch(watching, prefix, etcd.WithPrefix(), etcd.WithCreatedNotify())
	<-responses
	origin := time.Now()
	written := make(chan struct{})
	go func() {
		defer close(written)
		for write := range writes {
			must(writer.Put(context.Background(), fmt.Sprint(prefix, write), fmt.Sprint(int64(time.Since(origin)))))
			time.Sleep(writeInterval)
		}
	}()
	var latenciesMs []float64
	for len(latenciesMs) < writes {
		response, isOpen := <-responses
		if !isOpen || response.Err() != nil {
			log.Fatalf("the watch has ended: %v", response.Err())
		}
		for _, event := range response.Events {
			began := time.Duration(must(strconv.ParseInt(string(event.Kv.Value), 10, 64)))
			latenciesMs = append(latenciesMs, (time.Since(origin)-began).Seconds()*1000)
		}
	}
	<-written
	return latenciesMs
}
