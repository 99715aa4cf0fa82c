// Trace lets competing schedulers place the tasks of Alibaba's openb trace, and keep its GPUs up to 90 % full.
//
// It replaces the keys under trace/ in the store that the environment names. No scheduler knows of the others, and
// yet no node is overbooked, because each node is a resource pool.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"example.com/ordinal"
)

const (
	nodePrefix = "trace/node/"
	taskPrefix = "trace/task/"
)

// A run is what the schedulers share.
type run struct {
	trace    trace
	nodeKeys []string // They are ascending, like the pools of a view.
	batch    int
	share    int64     // Each scheduler may hold so many thousandths of a GPU.
	until    time.Time // Without it, the trace is placed once.

	drawn, placed, skipped atomic.Int64
}

func (r *run) nextTask() (task int64, ok bool) {
	task = r.drawn.Add(1) - 1
	return task, !r.until.IsZero() || task < int64(len(r.trace.requests))
}

func (r *run) isOver() bool { return !r.until.IsZero() && time.Now().After(r.until) }

func main() {
	log.SetFlags(0)
	nodes := flag.String("nodes", "openb_node_list_all_node.csv", "the `file` of the nodes")
	pods := flag.String("pods", "openb_pod_list_default.csv", "the `file` of the tasks")
	schedulers := flag.Int("schedulers", 16, "the `number` of schedulers")
	batch := flag.Int("batch", 128, "the largest `number` of tasks in a commit")
	duration := flag.Duration("for", 0, "repeat the trace for this `time`, instead of placing it once")
	flag.Parse()
	if *schedulers < 1 || *batch < 1 || flag.NArg() > 0 {
		log.Fatal("give at least one scheduler, at least one task in a batch, and only flags; see -help")
	}
	trace, err := readTrace(*nodes, *pods)
	if err != nil {
		log.Fatal(err)
	}
	r := &run{trace: trace, batch: *batch}
	digits := len(strconv.Itoa(len(trace.nodes)))
	for index, node := range trace.nodes {
		r.nodeKeys = append(r.nodeKeys, fmt.Sprintf("%s%0*d", nodePrefix, digits, index))
		r.share += node.gpu * 9 / 10 / int64(*schedulers)
	}
	if err := r.carryOut(context.Background(), *schedulers, *duration); err != nil {
		log.Fatal(err)
	}
}

func (r *run) carryOut(ctx context.Context, count int, duration time.Duration) error {
	var schedulers []*scheduler
	for index := range count {
		client, err := ordinal.New(ordinal.WithName("trace"))
		if err != nil {
			return err
		}
		defer client.Close()
		if index == 0 {
			if err := r.createNodes(ctx, client); err != nil {
				return err
			}
		}
		// A scheduler looks at the pools only after its own commits, which end the delay.
		watch, err := client.WatchPools(ctx, nodePrefix, ordinal.WithDelay(time.Second))
		if err != nil {
			return err
		}
		if err := waitForNow(ctx, client, watch); err != nil {
			return err
		}
		schedulers = append(schedulers, &scheduler{run: r, client: client, watch: watch})
	}

	began, ended := time.Now(), make(chan error, count)
	if duration > 0 {
		r.until = began.Add(duration)
	}
	for _, each := range schedulers {
		go func() { ended <- each.schedule(ctx) }()
	}
	var err error
	for range schedulers {
		err = errors.Join(err, <-ended)
	}
	if err != nil {
		return err
	}
	fmt.Printf("%d schedulers placed %d tasks, and skipped %d: %.0f placements a second\n",
		count, r.placed.Load(), r.skipped.Load(), float64(r.placed.Load())/time.Since(began).Seconds())
	return r.verify(ctx, schedulers)
}

// waitForNow is needed because a watch may begin at a replica that does not have the new nodes yet.
func waitForNow(ctx context.Context, client *ordinal.Client, watch *ordinal.PoolWatch) error {
	now, err := client.Snapshot(ctx)
	if err != nil {
		return err
	}
	return watch.WaitFor(ctx, now.Order())
}

// createNodes deletes what an earlier run has left, and creates an empty pool for each node.
func (r *run) createNodes(ctx context.Context, client *ordinal.Client) error {
	var steps []func(*ordinal.Txn)
	for _, prefix := range []string{taskPrefix, nodePrefix} {
		for row, err := range client.Scan(ctx, ordinal.Prefix(prefix)) {
			if err != nil {
				return err
			}
			steps = append(steps, func(tx *ordinal.Txn) { tx.Delete(row.Key) })
		}
	}
	for index, node := range r.trace.nodes {
		steps = append(steps, func(tx *ordinal.Txn) { tx.CreatePool(r.nodeKeys[index], node.amounts()) })
	}
	for some := range slices.Chunk(steps, 1000) {
		var tx ordinal.Txn
		for _, step := range some {
			step(&tx)
		}
		if _, err := client.Commit(ctx, &tx); err != nil {
			return err
		}
	}
	return nil
}

// verify compares each pool with the tasks that the schedulers believe to run there.
func (r *run) verify(ctx context.Context, schedulers []*scheduler) error {
	used := map[string]resources{}
	for _, each := range schedulers {
		for _, running := range each.running {
			key := r.nodeKeys[running.node]
			used[key] = used[key].plus(r.trace.need(running.task))
		}
	}
	for row, err := range schedulers[0].client.Scan(ctx, ordinal.Prefix(nodePrefix)) {
		if err != nil {
			return err
		}
		pool := row.Pool
		if pool.IsOvercommitted() || used[row.Key] != (resources{pool.Used("cpu"), pool.Used("memory"), pool.Used("gpu")}) {
			return fmt.Errorf("%s has %v, but its tasks need %v", row.Key, pool, used[row.Key].amounts())
		}
	}
	fmt.Printf("none of the %d nodes is overbooked\n", len(r.nodeKeys))
	return nil
}
