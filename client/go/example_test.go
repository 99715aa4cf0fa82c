package ordinal_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"strconv"
	"time"

	"example.com/ordinal"
)

// open stands for the first lines of the package's example.
func open() (context.Context, *ordinal.Client) {
	client, err := ordinal.New()
	if err != nil {
		log.Fatal(err)
	}
	return context.Background(), client
}

func ExampleClient_Transact() {
	ctx, client := open()
	defer client.Close()

	var visits int
	_, err := client.Transact(ctx, func(tx *ordinal.Txn) error {
		row, err := tx.Get(ctx, "visits")
		if err != nil {
			return err
		}
		visits, _ = strconv.Atoi(string(row.Value)) // A missing row counts as 0.
		visits++
		tx.Put("visits", []byte(strconv.Itoa(visits)))
		return nil
	})
	fmt.Println(visits, err)
	// Output: 1 <nil>
}

func ExampleClient_Scan() {
	ctx, client := open()
	defer client.Close()

	var tx ordinal.Txn
	tx.Put("queue/2", []byte("train"))
	tx.Put("queue/1", []byte("build"))
	if _, err := client.Commit(ctx, &tx); err != nil {
		log.Fatal(err)
	}
	for row, err := range client.Scan(ctx, ordinal.Prefix("queue/")) {
		if err != nil {
			log.Fatal(err)
		}
		fmt.Printf("%s: %s\n", row.Key, row.Value)
	}
	// Output:
	// queue/1: build
	// queue/2: train
}

func ExampleClient_Commit() {
	ctx, client := open()
	defer client.Close()

	var tx ordinal.Txn
	tx.RequireExists("owner")
	tx.Put("owner", []byte("me"))
	_, err := client.Commit(ctx, &tx)
	if unknown := (*ordinal.OutcomeUnknownError)(nil); errors.As(err, &unknown) {
		_, err = client.QueryOutcome(ctx, unknown)
	}
	if refused := (*ordinal.RefusedError)(nil); errors.As(err, &refused) {
		fmt.Println(refused.Refusals[0].Kind, refused.Refusals[0].Key)
	}
	// Output: GUARD owner
}

func ExampleTxn_OneOf() {
	ctx, client := open()
	defer client.Close()

	var tx ordinal.Txn
	tx.CreateCounter("licences/pro", ordinal.Counter{Value: 0, High: 10})
	tx.CreateCounter("licences/basic", ordinal.Counter{Value: 10, High: 10})
	var pro, basic ordinal.Writes
	pro.Add("licences/pro", -1)
	basic.Add("licences/basic", -1)
	tx.OneOf(&pro, &basic)
	committed, err := client.Commit(ctx, &tx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("took the alternative", committed.Groups[0].Alternative)
	// Output: took the alternative 1
}

func ExampleClient_GrantLease() {
	ctx, client := open()
	defer client.Close()

	lease, err := client.GrantLease(ctx, time.Minute)
	if err != nil {
		log.Fatal(err)
	}
	if _, err := client.Put(ctx, "worker/1", nil, ordinal.WithLease(lease.ID())); err != nil {
		log.Fatal(err)
	}
	if err := lease.Revoke(ctx); err != nil {
		log.Fatal(err)
	}
	row, err := client.Get(ctx, "worker/1")
	fmt.Println(row.Exists(), err)
	// Output: false <nil>
}

func ExampleClient_Campaign() {
	ctx, client := open()
	defer client.Close()

	lease, err := client.GrantLease(ctx, time.Minute)
	if err != nil {
		log.Fatal(err)
	}
	defer lease.Revoke(context.WithoutCancel(ctx))
	leadership, err := client.Campaign(ctx, "election/billing", []byte("host-7:9000"), lease)
	if err != nil {
		log.Fatal(err)
	}

	var tx ordinal.Txn
	tx.RequireLeadership(leadership)
	tx.Put("billing/run", nil)
	_, err = client.Commit(ctx, &tx)
	fmt.Println(err)

	if err := leadership.Resign(context.WithoutCancel(ctx)); err != nil {
		log.Fatal(err)
	}
	_, err = client.Commit(ctx, &tx)
	fmt.Println(errors.Is(err, ordinal.ErrRefused))
	// Output:
	// <nil>
	// true
}

func ExampleClient_Subscribe() {
	ctx, client := open()
	defer client.Close()

	subscription, err := client.Subscribe(ctx, "job/")
	if err != nil {
		log.Fatal(err)
	}
	if _, err := client.Put(ctx, "job/1", []byte("waiting")); err != nil {
		log.Fatal(err)
	}
	for record, err := range subscription.Records(ctx) {
		if err != nil {
			log.Fatal(err)
		}
		fmt.Printf("%s: %s\n", record.Changes[0].Key, record.Changes[0].Value)
		break
	}
	// Output: job/1: waiting
}

func ExampleClient_Mirror() {
	ctx, client := open()
	defer client.Close()

	mirror, err := client.Mirror(ctx, "config/")
	if err != nil {
		log.Fatal(err)
	}
	defer mirror.Close()
	go client.Put(ctx, "config/paused", []byte("yes"))
	for {
		view, err := mirror.View()
		if err != nil {
			log.Fatal(err)
		}
		if row, _ := view.Get(ctx, "config/paused"); row.Exists() { // A mirrored key is read from memory.
			fmt.Printf("paused: %s\n", row.Value)
			return
		}
		<-view.Outdated()
	}
	// Output: paused: yes
}

func ExampleClient_WatchPools() {
	ctx, client := open()
	defer client.Close()

	watch, err := client.WatchPools(ctx, "gpu/")
	if err != nil {
		log.Fatal(err)
	}
	defer watch.Close()
	var tx ordinal.Txn
	tx.CreatePool("gpu/small", ordinal.Amounts{"gib": 16})
	tx.CreatePool("gpu/large", ordinal.Amounts{"gib": 80})
	tx.Allocate("model/1", nil, []ordinal.Demand{{Amounts: ordinal.Amounts{"gib": 30}, Pools: []string{"gpu/small", "gpu/large"}}})
	committed, err := client.Commit(ctx, &tx)
	if err != nil {
		log.Fatal(err)
	}
	if err := watch.WaitFor(ctx, committed.Order); err != nil {
		log.Fatal(err)
	}
	view, err := watch.View()
	if err != nil {
		log.Fatal(err)
	}
	for pool := range view.All() {
		fmt.Println(pool.Key(), "has", pool.Free("gib"), "free")
	}
	// Output:
	// gpu/large has 50 free
	// gpu/small has 16 free
}

func ExamplePlacer_Place() {
	ctx, client := open()
	defer client.Close()

	var tx ordinal.Txn
	tx.CreatePool("host/h1", ordinal.Amounts{"cpu": 8}, ordinal.Labels{"zone": "a"})
	tx.CreatePool("host/h2", ordinal.Amounts{"cpu": 8}, ordinal.Labels{"zone": "b"})
	tx.CreatePool("card/h2/0", ordinal.Amounts{"shares": 1000})
	if _, err := client.Commit(ctx, &tx); err != nil {
		log.Fatal(err)
	}
	placer, err := client.Placer(ctx, "host/")
	if err != nil {
		log.Fatal(err)
	}
	defer placer.Close()
	placement, err := placer.Place(ctx, ordinal.Task{
		Key:      "service/web",
		Size:     ordinal.Amounts{"cpu": 2},
		Selector: "zone=a|b",
		Strategy: ordinal.Pack,
		OnMachine: []ordinal.MachineDemand{
			ordinal.Devices("card/{name}/", ordinal.Amounts{"shares": 500}, 1),
			ordinal.Names(1, "port/{name}/80"),
		},
		Under: "run/{name}/",
	}, ordinal.WaitUpTo(time.Minute), ordinal.WithPriority(10))
	fmt.Println(placement.Row, placement.Pools["service/web"], err)
	// Output: run/h2/service/web [host/h2 card/h2/0 port/h2/80 service/web] <nil>
}

func ExamplePlacer_PlaceGang() {
	ctx, client := open()
	defer client.Close()

	var tx ordinal.Txn
	tx.CreatePool("rack/1", ordinal.Amounts{"gpu": 8})
	tx.CreatePool("rack/2", ordinal.Amounts{"gpu": 4})
	if _, err := client.Commit(ctx, &tx); err != nil {
		log.Fatal(err)
	}
	placer, err := client.Placer(ctx, "rack/")
	if err != nil {
		log.Fatal(err)
	}
	defer placer.Close()
	gang := []ordinal.Task{
		{Key: "train/0", Size: ordinal.Amounts{"gpu": 8}},
		{Key: "train/1", Size: ordinal.Amounts{"gpu": 4}},
	}
	placement, err := placer.PlaceGang(ctx, gang, ordinal.WaitUpTo(time.Hour), ordinal.ReserveUnder("reservation/"))
	fmt.Println(placement.Pools, err)
	// Output: map[train/0:[rack/1] train/1:[rack/2]] <nil>
}
