"""pack.py PREFIX SECONDS: makes the calls of Packing.java on the machines under PREFIX, and prints their rate."""

import sys
from concurrent.futures import Future
from itertools import count
from queue import SimpleQueue
from time import monotonic

from ordinal.store import Client, Placement, Task, Writes

CALLERS = 256
ROW = bytes(256)
SIZES = [{"cpu": 1000 * cores, "memory": 4096 * cores} for cores in range(1, 9)]

numbers = count()
answers: SimpleQueue[tuple[str, Future[Placement]]] = SimpleQueue()


def call(previous: str | None) -> None:
    number = next(numbers)
    key = f"task/{number}"
    writes = Writes().delete(previous) if previous else None
    task = Task(key, ROW, SIZES[number % 8], strategy="pack", by="cpu", writes=writes)
    placer.place(task).add_done_callback(lambda answer: answers.put((key, answer)))


def next_placed() -> str:
    key, answer = answers.get()
    if not answer.result():
        sys.exit(str(answer.result()))
    return key


with Client() as client, client.placer(sys.argv[1]) as placer:
    for _ in range(CALLERS):
        call(None)
    first = [next_placed() for _ in range(CALLERS)]
    began = monotonic()
    until = began + int(sys.argv[2])
    for task_key in first:
        call(task_key)
    while monotonic() < until:
        call(next_placed())
    for _ in range(CALLERS):
        next_placed()
    print((next(numbers) - CALLERS) / (monotonic() - began))
