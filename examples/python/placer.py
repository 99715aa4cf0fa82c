"""Places tasks on nodes. Any number of copies can compete: none overbooks a node or places a task twice.

placer/node/NODE     a resource pool with the node's CPUs
placer/waiting/TASK  the number of CPUs that the task needs
placer/placed/TASK   the copy that placed it. The row holds the task's CPUs until it is deleted
"""

import argparse
import random
import sys

from ordinal.store import Client, RefusedError, Row, StoreError, Task, Transaction, Writes

ROOT = "placer"
NODE_CPUS = 32
TASKS_A_ROUND = 20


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


def task_of(waiting: Row, copy: str) -> Task:
    """The task leaves the queue in the transaction that places it."""
    dequeue = Writes().require_exists(waiting.key).delete(waiting.key)
    placed = waiting.key.replace(b"/waiting/", b"/placed/", 1)
    return Task(placed, copy, {"cpu": int(waiting.value)}, rank=lambda _, node: node.free["cpu"], writes=dequeue)


def place(client: Client, copy: str) -> None:
    """Puts each task on the fullest node with enough capacity, until no waiting task fits."""
    placed, refused, unplaced = 0, 0, set[Row]()
    with client.placer(key("node", "")) as placer:
        while waiting := [row for row in client.scan(key("waiting", "")) if row not in unplaced]:
            # Copies that took the tasks in the same order would collide on each.
            rows = random.sample(waiting, min(len(waiting), TASKS_A_ROUND))
            for row, call in [(row, placer.place(task_of(row, copy))) for row in rows]:
                if node := call.result().machine:
                    placed += 1
                    print(f"{row.key.decode().split('/')[2]} on {node.decode().split('/')[2]} by {copy}", flush=True)
                elif call.result().status in ("FULL", "NEVER_FITS") or client.get(row.key) == row:
                    unplaced.add(row)
                else:
                    refused += 1  # Another copy was faster.
    print(f"placed: {placed}, refused: {refused}, without room: {len(unplaced)}")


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
