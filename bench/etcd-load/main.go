// Command etcd-load generates load with etcd's own client. It is the twin of
// src/load/load-process.ts, and src/load/generator.ts describes the calls of both.
// Each call and each answer is a line of JSON. The program ends with its input.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"log"
	"math"
	"math/rand"
	"os"
	"sort"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/clientv3"
	"go.uber.org/zap"
)

const (
	batchMax        = 128 // etcd's default for --max-txn-ops
	batchesInFlight = 8
	fillValueBytes  = 100
	retryPause      = 5 * time.Millisecond
	retryTimeMax    = 2 * time.Minute
)

type target struct {
	URLs   []string
	CA     string
	Client struct{ Cert, Key string }
}

type load struct {
	Operation                                                        string
	InFlight, Ms, Operations, Keys, ValueBytes, AttemptMs, PerSecond int
}

var (
	client            *clientv3.Client
	written, failures atomic.Int64
)

func main() {
	calls, answers := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for calls.More() {
		var call struct {
			Connect *target
			Fill    *[2]int
			Run     *load
		}
		check(calls.Decode(&call))
		var answer any
		switch {
		case call.Connect != nil:
			connect(*call.Connect)
		case call.Fill != nil:
			fill(call.Fill[0], call.Fill[1])
		case call.Run != nil:
			answer = run(*call.Run)
		}
		check(answers.Encode(answer))
	}
}

func connect(to target) {
	if client != nil {
		client.Close()
	}
	identity, err := tls.X509KeyPair([]byte(to.Client.Cert), []byte(to.Client.Key))
	check(err)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(to.CA))
	// By default the client logs every failed attempt.
	quiet := zap.NewProductionConfig()
	quiet.Level.SetLevel(zap.ErrorLevel)
	client, err = clientv3.New(clientv3.Config{
		Endpoints: to.URLs,
		TLS:       &tls.Config{Certificates: []tls.Certificate{identity}, RootCAs: roots},
		LogConfig: &quiet,
	})
	check(err)
}

func fill(first, end int) {
	var batches atomic.Int64
	together(batchesInFlight, func(int) {
		for {
			from := first + int(batches.Add(1)-1)*batchMax
			if from >= end {
				return
			}
			var puts []clientv3.Op
			for key := from; key < end && key < from+batchMax; key++ {
				puts = append(puts, clientv3.OpPut(keyOf(key), newValue(fillValueBytes)))
			}
			retried(clientv3.OpTxn(nil, puts, nil), 0)
		}
	})
}

func run(l load) map[string]float64 {
	failures.Store(0)
	var begun atomic.Int64
	each := make([][]float64, l.InFlight)
	size := 1
	if l.Operation == "batch" {
		size = batchMax
	}
	first := time.Now()
	together(l.InFlight, func(caller int) {
		for {
			count := begun.Add(int64(size))
			if count > int64(l.Operations) && msSince(first) >= float64(l.Ms) {
				return
			}
			start, key := time.Now(), keyOf(rand.Intn(l.Keys))
			if l.PerSecond > 0 {
				start = due(first.Add(time.Duration(count) * time.Second / time.Duration(l.PerSecond)))
			}
			if l.Operation == "put" {
				retried(clientv3.OpPut(key, newValue(l.ValueBytes)), l.AttemptMs)
			} else if l.Operation == "batch" {
				retried(batchOf(l), 0)
			} else if retried(clientv3.OpGet(key), l.AttemptMs).Get().Count != 1 {
				log.Fatalf("%s has no value", key)
			}
			each[caller] = append(each[caller], msSince(start))
		}
	})
	ms := msSince(first)
	var all []float64
	for _, latencies := range each {
		all = append(all, latencies...)
	}
	sort.Float64s(all)
	at := func(share float64) float64 { return all[int(math.Ceil(share*float64(len(all))))-1] }
	return map[string]float64{
		"operations": float64(size * len(all)), "ms": ms, "failures": float64(failures.Load()),
		"p50Ms": at(0.5), "p99Ms": at(0.99), "worstMs": at(1),
	}
}

// due waits until an operation may begin, and returns the time from which its latency counts.
func due(at time.Time) time.Time {
	early := time.Until(at)
	if early <= 0 {
		return at
	}
	time.Sleep(early)
	return time.Now()
}

// batchOf returns a transaction whose keys differ, and lie far apart.
func batchOf(l load) clientv3.Op {
	first, step := rand.Intn(l.Keys), l.Keys/batchMax
	puts := make([]clientv3.Op, batchMax)
	for index := range puts {
		puts[index] = clientv3.OpPut(keyOf((first+index*step)%l.Keys), newValue(l.ValueBytes))
	}
	return clientv3.OpTxn(nil, puts, nil)
}

// retried sends an operation until it succeeds. The client takes its endpoints in turn, so each
// attempt goes to the next server. With attemptMs 0, an attempt has no deadline.
func retried(op clientv3.Op, attemptMs int) clientv3.OpResponse {
	for start := time.Now(); ; time.Sleep(retryPause) {
		ctx, cancel := context.Background(), func() {}
		if attemptMs > 0 {
			ctx, cancel = context.WithTimeout(ctx, time.Duration(attemptMs)*time.Millisecond)
		}
		answer, err := client.Do(ctx, op)
		cancel()
		if err == nil {
			return answer
		}
		if time.Since(start) > retryTimeMax {
			log.Fatal(err)
		}
		failures.Add(1)
	}
}

func together(count int, work func(index int)) {
	var group sync.WaitGroup
	group.Add(count)
	for index := 0; index < count; index++ {
		go func(index int) {
			defer group.Done()
			work(index)
		}(index)
	}
	group.Wait()
}

func keyOf(index int) string { return fmt.Sprintf("key-%07d", index) }

func newValue(bytes int) string {
	number := strconv.FormatInt(written.Add(1), 10)
	return strings.Repeat("v", bytes-len(number)) + number
}

func msSince(start time.Time) float64 { return time.Since(start).Seconds() * 1000 }

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
