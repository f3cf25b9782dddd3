// Command etcd-transactions increments counters in etcd with its own Go client, as src/store/node-program.ts does in a
// store. It prints the figures of each endpoint as JSON.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"os"
	"strconv"
	"sync"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
)

var (
	prefix  = flag.String("prefix", "", "the prefix of all keys, which must be unused")
	callers = flag.Int("callers", 1, "callers per endpoint")
	warmUp  = flag.Duration("warm-up", 0, "the time before the window")
	window  = flag.Duration("window", time.Second, "the time in which transactions are counted")
	watched = flag.Int("watched", 0, "instead, print the watch latencies of this many writes per endpoint")
)

type figures struct {
	mutex sync.Mutex
	// Of the transactions that ended in the window.
	LatenciesMs []float64 `json:"latenciesMs"`
	// All transactions, including those outside the window.
	Acknowledged int `json:"acknowledged"`
}

func must[Value any](value Value, err error) Value {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// increment runs the compare-and-swap loop until the window ends. It remembers the revision that it wrote, and a failed
// comparison returns the current one, so that each attempt is a single request.
func increment(client *etcd.Client, key string, from time.Time, result *figures) {
	var count int
	var revision int64
	until := from.Add(*window)
	for began := time.Now(); time.Now().Before(until); {
		response := must(client.Txn(context.Background()).
			If(etcd.Compare(etcd.ModRevision(key), "=", revision)).
			Then(etcd.OpPut(key, strconv.Itoa(count+1))).
			Else(etcd.OpGet(key)).
			Commit())
		if !response.Succeeded {
			current := response.Responses[0].GetResponseRange().Kvs[0]
			count, revision = must(strconv.Atoi(string(current.Value))), current.ModRevision
			continue
		}
		count, revision = count+1, response.Header.Revision
		ended := time.Now()
		result.mutex.Lock()
		result.Acknowledged++
		if ended.After(from) && ended.Before(until) {
			result.LatenciesMs = append(result.LatenciesMs, ended.Sub(began).Seconds()*1000)
		}
		result.mutex.Unlock()
		began = ended
	}
}

func main() {
	flag.Parse()
	var clients []*etcd.Client
	for _, endpoint := range flag.Args() {
		client := must(etcd.New(etcd.Config{Endpoints: []string{endpoint}}))
		// The first request opens the connection.
		must(client.Get(context.Background(), *prefix))
		clients = append(clients, client)
	}

	if *watched > 0 {
		var latenciesMs []float64
		for node, writer := range clients {
			watcher := clients[(node+1)%len(clients)]
			latenciesMs = append(latenciesMs, watchLatencies(writer, watcher, fmt.Sprint(*prefix, node, "/"), *watched)...)
		}
		must(os.Stdout.Write(must(json.Marshal(latenciesMs))))
		return
	}

	nodes := make([]figures, len(clients))
	from := time.Now().Add(*warmUp)
	var running sync.WaitGroup
	for node, client := range clients {
		nodes[node].LatenciesMs = []float64{}
		for caller := range *callers {
			key := fmt.Sprintf("%s%d-%d", *prefix, node, caller)
			running.Go(func() { increment(client, key, from, &nodes[node]) })
		}
	}
	running.Wait()

	sum := 0
	for _, row := range must(clients[0].Get(context.Background(), *prefix, etcd.WithPrefix())).Kvs {
		sum += must(strconv.Atoi(string(row.Value)))
	}
	must(os.Stdout.Write(must(json.Marshal(map[string]any{"nodes": nodes, "sum": sum}))))
}
