"""Plays a part in BackgroundWorkIT, on the store of ORDINAL_ADDRESSES. client/go/internal/standby describes them."""

import sys
from concurrent.futures import ThreadPoolExecutor

from ordinal.store import Client, Task, Transaction, wait_any

PATIENCE = 600


def await_end_of_input() -> None:
    print("ready", flush=True)
    sys.stdin.read()


def watch(client: Client) -> None:
    mirror = client.mirror("config/")
    await_end_of_input()
    while (row := (view := mirror.view()).get("config/version")) and row.text == "old":
        wait_any(view, timeout=PATIENCE)
    print(row and row.text)


def place(client: Client) -> None:
    placer = client.placer("node/")
    await_end_of_input()
    print((placer.place(Task("task/python", "", {"cpu": 1})).result().machine or b"").decode())


def lead(client: Client) -> None:
    lease = client.lease(PATIENCE)
    print("ready", flush=True)
    with client.campaign("leader", "python", lease) as leadership:
        for mark in client.scan("ordinal/campaign/"):
            print(leadership.token, mark.key.decode())
        client.commit(Transaction().require_leadership(leadership).put("led/python", ""))


def hold(client: Client) -> None:
    with ThreadPoolExecutor(16) as lanes:
        leases = list(lanes.map(client.lease, [10] * int(sys.argv[2])))
    await_end_of_input()
    print(sum(not each.is_held for each in leases), "lost")


with Client(timeout=PATIENCE) as connected:
    {"watch": watch, "place": place, "lead": lead, "hold": hold}[sys.argv[1]](connected)
