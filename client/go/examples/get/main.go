// Get prints the value of one key. The environment names the store and the certificates.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"example.com/ordinal"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: get KEY")
	}
	client, err := ordinal.New()
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()
	row, err := client.Get(context.Background(), os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	if !row.Exists() {
		log.Fatalf("%s does not exist", row.Key)
	}
	fmt.Printf("%s\n", row.Value)
}
