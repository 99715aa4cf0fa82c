"""Places tasks on nodes. Any number of copies can compete: none overbooks a node or places a task twice.

placer/node/NODE     a resource pool with the node's CPUs
placer/waiting/TASK  the number of CPUs that the task needs
placer/placed/TASK   the copy that placed it. The row holds the task's CPUs until it is deleted
"""

import argparse
import random
import sys

from ordinal.store import Client, Demand, RefusedError, StoreError, Transaction

ROOT = "placer"
NODE_CPUS = 32
CANDIDATES = 3
TASKS_A_SNAPSHOT = 20


def key(kind: str, name: str) -> str:
    return f"{ROOT}/{kind}/{name}"


def fill(client: Client, nodes: int, tasks: int) -> None:
    """Creates empty nodes, and tasks of 1 to 4 CPUs."""
    transaction = Transaction()
    for n in range(nodes):
        transaction.create_pool(key("node", f"node-{n}"), {"cpu": NODE_CPUS})
    for n in range(tasks):
        transaction.put(key("waiting", f"task-{n}"), str(1 + n % 4))
    try:
        client.commit(transaction)
    except RefusedError:
        sys.exit(f"placer: the nodes exist already; delete the keys under {ROOT}/ first")
    print(f"nodes: {nodes}, waiting tasks: {tasks}")


def snapshot(client: Client) -> tuple[dict[str, int], dict[str, int]]:
    """Returns the free CPUs by open node, and the needed CPUs by waiting task."""
    free, waiting = {}, {}
    for row in client.scan(f"{ROOT}/"):
        match row.key.decode().split("/"):
            case [_, "node", node] if not row.pool.is_closed:
                free[node] = row.pool.free.get("cpu", 0)
            case [_, "waiting", task]:
                waiting[task] = int(row.value)
    return free, waiting


def placement(task: str, cpus: int, nodes: list[str], copy: str) -> Transaction:
    """Moves a task that still waits to the first of the nodes that still has enough capacity."""
    waiting = key("waiting", task)
    demand = Demand({"cpu": cpus}, [key("node", node) for node in nodes])
    return Transaction().require_exists(waiting).delete(waiting).allocate(key("placed", task), copy, demand)


def place(client: Client, copy: str) -> None:
    """Puts each task on the fullest node with enough capacity, until no waiting task fits."""
    placed = refused = 0
    while True:
        free, waiting = snapshot(client)
        most = max(free.values(), default=-1)
        fitting = [task for task, cpus in waiting.items() if cpus <= most]
        if not fitting:
            print(f"placed: {placed}, refused: {refused}, without room: {len(waiting)}")
            return
        # Copies that took the tasks in the same order would collide on each.
        for task in random.sample(fitting, min(len(fitting), TASKS_A_SNAPSHOT)):
            cpus = waiting[task]
            nodes = sorted((node for node in free if free[node] >= cpus), key=lambda node: free[node])
            if not nodes:
                continue
            try:
                committed = client.commit(placement(task, cpus, nodes[:CANDIDATES], copy))
            except RefusedError:
                refused += 1
                break  # Another copy was faster, so the snapshot is outdated.
            [[pool]] = committed.placements.values()
            node = pool.decode().removeprefix(key("node", ""))
            free[node] -= cpus
            placed += 1
            print(f"{task} on {node} by {copy}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--addresses", help="replicas of the store: HOST:PORT,HOST:PORT")
    verbs = parser.add_subparsers(dest="verb", required=True)
    filling = verbs.add_parser("fill", help=fill.__doc__)
    filling.add_argument("--nodes", type=int, default=80)
    filling.add_argument("--tasks", type=int, default=1000)
    verbs.add_parser("place", help=place.__doc__).add_argument("copy", help="the name of this copy")
    options = parser.parse_args()
    try:
        with Client(options.addresses, name=ROOT, timeout=120) as client:
            if options.verb == "fill":
                fill(client, options.nodes, options.tasks)
            else:
                place(client, options.copy)
    except StoreError as error:
        sys.exit(f"placer: {error}")


if __name__ == "__main__":
    main()
