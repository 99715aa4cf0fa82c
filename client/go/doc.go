// Package ordinal is the client of Ordinal, a replicated store that competing schedulers share.
//
// [New] returns a [Client], which finds the leader and survives its failure. Keys are strings, and values are bytes.
// Every commit gets the next [OrderID].
//
// # Reading and writing
//
// [Client.Get] and [Client.Scan] read the current state, and a [Snapshot] reads the state at one order ID.
// [Client.Transact] runs a function that reads and writes, and runs it again after a conflict.
// [Client.Commit] commits a [Txn] that you have built, and [Client.CommitAsync] keeps many in flight.
//
// # Scheduling
//
// A [Pool] has capacity in several dimensions, such as a machine's CPUs and memory. A row allocates from pools with
// [Writes.Allocate], and the store never overbooks them. With a [Placer], the store chooses the machine of each
// [Task] by its size, [Labels] and [Strategy], and lets it wait for capacity in a fair order. For a scheduler of your
// own, plan on a [PoolWatch].
//
// # Following changes
//
// A [Subscription] delivers the committed records in order. A [Mirror] keeps some prefixes in memory.
// Both move to another replica if theirs fails or falls silent.
//
// # Leases and elections
//
// A [Lease] ties rows to the life of the program. [Client.Campaign] elects one of several programs, whose [Leadership]
// guards its transactions.
//
// # Errors
//
// A call retries until it succeeds, its context ends, or the client's timeout is over. A retried transaction takes
// effect at most once. If a commit returns an error, the transaction has had no effect, unless the error matches
// [ErrOutcomeUnknown]. Test errors with [errors.Is], and get their details with [errors.As].
package ordinal
