// Standby plays a part in BackgroundWorkIT, on the store of ORDINAL_ADDRESSES. It has the same parts as standby.py.
//
//	standby watch   only mirrors config/, and prints the version once that is new
//	standby place   keeps a placer idle until its input ends, and then places a task
//	standby lead    campaigns, commits as the leader, resigns, and prints its token and its mark
//	standby hold N  holds N leases of 10 s until its input ends, and prints how many are lost
//
// It prints "ready" when it begins to wait.
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"os"
	"slices"
	"strconv"
	"sync"
	"time"

	"example.com/ordinal"
)

const patience = 10 * time.Minute

func main() {
	ctx, client := context.Background(), must(ordinal.New(ordinal.WithTimeout(patience)))
	defer client.Close()
	map[string]func(context.Context, *ordinal.Client){"watch": watch, "place": place, "lead": lead, "hold": hold}[os.Args[1]](ctx, client)
}

func watch(ctx context.Context, client *ordinal.Client) {
	mirror := must(client.Mirror(ctx, "config/"))
	awaitEndOfInput()
	for {
		view := must(mirror.View())
		if version := string(must(view.Get(ctx, "config/version")).Value); version != "old" {
			fmt.Println(version)
			return
		}
		check(mirror.WaitFor(ctx, view.Order()+1))
	}
}

func place(ctx context.Context, client *ordinal.Client) {
	placer := must(client.Placer(ctx, "node/"))
	awaitEndOfInput()
	fmt.Println(must(placer.Place(ctx, ordinal.Task{Key: "task/go", Size: ordinal.Amounts{"cpu": 1}})).Machine)
}

func lead(ctx context.Context, client *ordinal.Client) {
	lease := must(client.GrantLease(ctx, patience))
	fmt.Println("ready")
	leadership := must(client.Campaign(ctx, "leader", []byte("go"), lease))
	for mark, err := range client.Scan(ctx, ordinal.Prefix("ordinal/campaign/")) {
		fmt.Println(leadership.Token(), must(mark, err).Key)
	}
	var tx ordinal.Txn
	tx.RequireLeadership(leadership)
	tx.Put("led/go", nil)
	must(client.Commit(ctx, &tx))
	check(leadership.Resign(ctx))
}

func hold(ctx context.Context, client *ordinal.Client) {
	const lanes = 16
	leases := make([]*ordinal.Lease, must(strconv.Atoi(os.Args[2])))
	var granting sync.WaitGroup
	for lane := range lanes {
		granting.Add(1)
		go func() {
			defer granting.Done()
			for index := lane; index < len(leases); index += lanes {
				leases[index] = must(client.GrantLease(ctx, 10*time.Second))
			}
		}()
	}
	granting.Wait()
	awaitEndOfInput()
	fmt.Println(len(slices.DeleteFunc(leases, (*ordinal.Lease).IsHeld)), "lost")
}

func awaitEndOfInput() {
	fmt.Println("ready")
	must(io.Copy(io.Discard, os.Stdin))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
