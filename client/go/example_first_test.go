package ordinal_test

import (
	"context"
	"fmt"
	"log"

	"example.com/ordinal"
)

// This program adds a machine, and places a task on it. It needs a store, such as that of "ordinal up".
func Example() {
	ctx := context.Background()
	client, err := ordinal.New()
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()

	var tx ordinal.Txn
	tx.CreatePool("node/n1", ordinal.Amounts{"cpu": 8})
	if _, err := client.Commit(ctx, &tx); err != nil {
		log.Fatal(err)
	}

	placer, err := client.Placer(ctx, "node/")
	if err != nil {
		log.Fatal(err)
	}
	defer placer.Close()
	for _, key := range []string{"task/a", "task/b"} {
		placement, err := placer.Place(ctx, ordinal.Task{Key: key, Size: ordinal.Amounts{"cpu": 5}})
		if err != nil {
			fmt.Println(err)
			continue
		}
		fmt.Println(key, "runs on", placement.Machine)
	}
	// Output:
	// task/a runs on node/n1
	// ordinal: does not fit now: no machine has cpu=5 free for task/b
}
