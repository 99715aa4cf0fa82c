package ordinal_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"example.com/ordinal"
)

// placerInZones has machines with four CPUs. The first letter of a machine's name is its zone.
func placerInZones(t *testing.T, names ...string) (context.Context, *ordinal.Client, *ordinal.Placer) {
	ctx, client := connect(t)
	must(commit(t, client, func(tx *ordinal.Txn) {
		for _, name := range names {
			tx.CreatePool("node/"+name, cpu(4), ordinal.Labels{"zone": name[:1]})
		}
	}))
	return ctx, client, must(client.Placer(ctx, "node/"))
}

func gangOf(count int, each ordinal.Task) (gang []ordinal.Task) {
	for index := range count {
		gang = append(gang, each)
		gang[index].Key += fmt.Sprint(index)
	}
	return gang
}

// machinesOf returns the machine of each task, ascending.
func machinesOf(placement ordinal.Placement) (machines []string) {
	for _, pools := range placement.Pools {
		machines = append(machines, pools[0])
	}
	slices.Sort(machines)
	return machines
}

func fullest(machine ordinal.Pool) float64 { return float64(machine.Free("cpu")) }

func emptiest(machine ordinal.Pool) float64 { return -fullest(machine) }

func TestLabelsReachRowsAndWatches(t *testing.T) {
	ctx, client := connect(t)
	watch := must(client.WatchPools(ctx, "node/"))
	must(commit(t, client, func(tx *ordinal.Txn) { tx.CreatePool("node/1", cpu(4), ordinal.Labels{"zone": "a", "spot": "yes"}) }))
	changed := must(commit(t, client, func(tx *ordinal.Txn) {
		tx.LabelPool("node/1", ordinal.Labels{"rack": "r7"})
		tx.UnlabelPool("node/1", "spot", "missing")
		tx.ClosePool("node/1")
	}))
	check(watch.WaitFor(ctx, changed.Order))
	row, before := must(client.Get(ctx, "node/1")), must(watch.View())
	for _, pool := range []ordinal.Pool{*row.Pool, before.At(0)} {
		equal(t, pool.Labels(), ordinal.Labels{"rack": "r7", "zone": "a"})
		equal(t, []string{pool.Label("zone"), pool.Label("spot"), pool.String()}, []string{"a", "", string(row.Value)})
	}
	check(watch.WaitFor(ctx, must(commit(t, client, func(tx *ordinal.Txn) { tx.UnlabelPool("node/1", "rack") })).Order))
	equal(t, slices.Collect(must(watch.View()).ChangedSince(before)), []string{"node/1"})

	tx := must(client.Snapshot(ctx)).Begin()
	tx.LabelPool("node/1", ordinal.Labels{"zone": "b"})
	says(t, errorOf(tx.Get(ctx, "node/1")), ordinal.ErrInvalid, "read it first")
}

func TestSelectorsNamedMachinesAndStrategiesChoose(t *testing.T) {
	ctx, client, placer := placerInZones(t, "a1", "a2", "b1", "c1")
	must(placer.PlaceGang(ctx, []ordinal.Task{taskOn("node/a1", "task/a", 1), taskOn("node/b1", "task/b", 3), taskOn("node/c1", "task/c", 1)}))
	must(placer.Place(ctx, taskOn("node/c1", "task/d", 1)))
	must(placer.PlaceGang(ctx, gangOf(2, taskOn("node/b1", "task/e", 0))))
	must(placer.PlaceGang(ctx, gangOf(2, taskOn("node/a2", "task/idle-", 0))))
	for _, each := range []struct {
		task ordinal.Task
		want string
	}{
		{ordinal.Task{Selector: "zone!=a|b"}, "node/c1"},
		{ordinal.Task{Selector: "zone=a", Machines: []string{"node/a1", "node/b1"}}, "node/a1"},
		{ordinal.Task{Strategy: ordinal.Pack}, "node/b1"},
		{ordinal.Task{Strategy: ordinal.Spread, By: "cpu"}, "node/a2"},
		{ordinal.Task{Strategy: ordinal.Spread, Over: "zone"}, "node/c1"},
		{ordinal.Task{Where: func(key string) bool { return key == "node/a1" }}, "node/a1"},
		{ordinal.Task{Where: func(key string) bool { return key != "node/a1" }, Machines: []string{"node/b1", "node/a1"}}, "node/b1"},
	} {
		each.task.Key, each.task.Size = "task/new", cpu(1)
		equal(t, must(placer.Place(ctx, each.task)).Machine, each.want)
		must(client.Delete(ctx, "task/new"))
	}
	is(t, errorOf(placer.Place(ctx, ordinal.Task{Key: "task/new", Machines: []string{}})), ordinal.ErrNeverFits)
}

func TestAGangCanUseAListOfMachinesThatItAlsoReplaces(t *testing.T) {
	ctx, _, placer := placerOn(t, "node/1", "node/2")
	listing := func(machine string, number int) ordinal.Task {
		listed := taskOn(machine, fmt.Sprint("task/", machine, number), 0)
		for index := range 16 {
			listed.Machines = append(listed.Machines, fmt.Sprintf("node/gone-%d-%d", number, index))
		}
		return listed
	}
	var fillers []ordinal.Task
	for number := range 64 { // A stream remembers no more.
		fillers = append(fillers, listing("node/1", number))
	}
	must(placer.PlaceGang(ctx, fillers))
	oldest := listing("node/1", 0)
	oldest.Key = "task/again"
	equal(t, machinesOf(must(placer.PlaceGang(ctx, []ordinal.Task{oldest, listing("node/2", 0)}))), []string{"node/1", "node/2"})
}

func TestAGangStaysTogetherOrApart(t *testing.T) {
	ctx, _, placer := placerInZones(t, "a1", "a2", "b1")
	equal(t, machinesOf(must(placer.PlaceGang(ctx, gangOf(2, task("task/a", 3)), ordinal.Together("zone")))), []string{"node/a1", "node/a2"})
	equal(t, machinesOf(must(placer.PlaceGang(ctx, gangOf(2, task("task/b", 1)), ordinal.Together("")))), []string{"node/b1", "node/b1"})
	is(t, errorOf(placer.PlaceGang(ctx, gangOf(3, task("task/c", 0)), ordinal.Apart("zone"))), ordinal.ErrNeverFits)
	equal(t, machinesOf(must(placer.PlaceGang(ctx, gangOf(3, task("task/c", 0)), ordinal.Apart("")))), []string{"node/a1", "node/a2", "node/b1"})
}

func TestTheKeyAndTheValueOfARowCanNameItsMachine(t *testing.T) {
	ctx, client, placer := placerInZones(t, "a1")
	lease := must(client.GrantLease(ctx, patience))
	web := ordinal.Task{Key: "task/web", Under: "run/{name}/", ValueTemplate: "{machine} in {label:zone}", Lifetime: ordinal.WithLease(lease.ID())}
	placement := must(placer.PlaceGang(ctx, []ordinal.Task{web, {Key: "task/db", Value: []byte("{machine}")}}))
	equal(t, placement.Rows, map[string]string{"task/web": "run/a1/task/web", "task/db": "task/db"})
	row := must(client.Get(ctx, placement.Row))
	equal(t, []any{string(row.Value), row.Lease}, []any{"node/a1 in a", lease.ID()})
	equal(t, string(must(client.Get(ctx, "task/db")).Value), "{machine}")
	is(t, errorOf(placer.Place(ctx, web)), ordinal.ErrExists)
}

func TestSeventeenWorkersWithAllGPUsFitOnEighteenMachines(t *testing.T) {
	ctx, client := connect(t)
	must(commit(t, client, func(tx *ordinal.Txn) {
		for node := range 18 {
			tx.CreatePool(fmt.Sprint("node/n", node), cpu(64))
			for gpu := range 4 {
				tx.CreatePool(fmt.Sprintf("gpu/node/n%d/%d", node, gpu), ordinal.Amounts{"shares": 1000})
			}
		}
	}))
	worker := task("task/", 8)
	worker.OnMachine = []ordinal.MachineDemand{ordinal.Devices("gpu/{machine}/", ordinal.Amounts{"shares": 1000}, 4)}
	placement := must(must(client.Placer(ctx, "node/")).PlaceGang(ctx, gangOf(17, worker)))
	equal(t, len(slices.Compact(machinesOf(placement))), 17)
	for _, pools := range placement.Pools {
		equal(t, strings.Count(strings.Join(pools, " "), "gpu/"+pools[0]+"/"), 4)
	}
}

func TestARankingSeesThePlacersOwnTasks(t *testing.T) {
	ctx, client, _ := placerInZones(t, "a1", "a2", "a3", "a4")
	placer := must(client.Placer(ctx, "node/", ordinal.WithDelay(time.Second)))
	packed, spread := task("task/packed", 1), task("task/spread", 1)
	packed.Rank, spread.Rank = fullest, emptiest
	must(placer.Place(ctx, taskWhere("node/a2", "task/pinned", 1)))
	equal(t, must(placer.Place(ctx, packed)).Machine, "node/a2")
	equal(t, machinesOf(must(placer.PlaceGang(ctx, gangOf(3, spread)))), []string{"node/a1", "node/a3", "node/a4"})
}

func TestARankingPrefersOnlyMachinesThatTheTaskAllows(t *testing.T) {
	var names []string
	for index := range 60 {
		names = append(names, fmt.Sprintf("%c%02d", 'a'+index/20, index))
	}
	ctx, _, placer := placerInZones(t, names...)
	byName := func(machine ordinal.Pool) float64 { return float64(slices.Index(names, machine.Key()[len("node/"):])) }
	inC := func(key string) bool { return strings.HasPrefix(key, "node/c") }
	for index, each := range []ordinal.Task{{Selector: "zone=c|d,!spot"}, {Selector: "zone,zone!=a|b"}, {Where: inC}, {Where: inC}} {
		each.Key, each.Size, each.Rank = fmt.Sprint("task/", index), cpu(1), byName
		equal(t, must(placer.Place(ctx, each)).Machine, "node/c40")
	}
}

func TestAFilterSeesNewMachines(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1")
	must(placer.Place(ctx, taskWhere("node/1", "task/1", 4)))
	_, other := connect(t) // Its commits reach the watch only after the delay.
	createPools(t, other, 4, "node/2")
	must(placer.Place(ctx, taskWhere("node/2", "task/2", 4)))

	anywhere := task("task/3", 4)
	anywhere.Where = func(string) bool { return true }
	ended := waiting(t, ctx, placer, anywhere)
	createPools(t, client, 4, "node/3")
	is(t, <-ended, nil)
}

func TestAPanicFailsOnlyItsCall(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1")
	fragile := task("task/fragile", 4)
	fragile.Rank = func(ordinal.Pool) float64 { panic("no rank") }
	says(t, errorOf(placer.Place(ctx, fragile)), ordinal.ErrInvalid, "no rank")
	must(placer.Place(ctx, taskWhere("node/1", "task/1", 4)))

	fragile.Rank, fragile.Where = nil, func(key string) bool {
		if key != "node/1" {
			panic("unknown machine")
		}
		return true
	}
	ended := waiting(t, ctx, placer, fragile)
	createPools(t, client, 4, "node/2")
	says(t, <-ended, ordinal.ErrInvalid, "unknown machine")
	must(placer.Place(ctx, taskWhere("node/2", "task/2", 4)))
}
