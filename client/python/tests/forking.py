"""Forks around a client of the store at the first argument. It needs a process in which gRPC has not run yet."""

import os
import signal
import sys
import traceback
from collections.abc import Callable

import grpc
import pytest

from ordinal.store import Client, StoreError, _forks

PATIENCE = 120
_forks.SHUTDOWN_SECONDS = PATIENCE


def in_child(work: Callable[[], object]) -> None:
    if (child := os.fork()) == 0:
        signal.alarm(PATIENCE)
        try:
            work()
        except BaseException:
            traceback.print_exc()
            os._exit(1)
        os._exit(0)
    assert os.waitpid(child, 0)[1] == 0


def connect() -> Client:
    return Client(sys.argv[1], timeout=PATIENCE)


def assert_refused(call: Callable[[], object]) -> None:
    with pytest.raises(StoreError, match="spawn"):
        call()


def use_inherited() -> None:
    calls: list[Callable[[], object]] = [
        connect,
        lambda: client.put("t/inherited", ""),
        lambda: client.get("t/unused"),
        lambda: client.transact(lambda transaction: transaction.delete("t/unused")),
        lambda: client.lease(1),
        client.mirror,
        mirror.view,
        lambda: mirror.wait_for(2**60),
        lambda: view.get("t/unused"),
        lambda: next(records),
        lambda: records.wait(PATIENCE),
        lambda: lease.is_held,
        lambda: lease.lost.wait(),
    ]
    for call in calls:
        assert_refused(call)
    for each in records, mirror, lease, client:
        each.close()


with connect() as client:
    in_child(lambda: client.put("t/unused", ""))
    with client.mirror("t/") as mirror, client.subscribe("t/") as records, client.lease(3600) as lease:
        view = mirror.view()
        assert client.put("t/before", "").order == next(records).order
        in_child(use_inherited)
        assert client.put("t/leased", "", lease=lease).order == next(records).order
in_child(lambda: connect().put("t/closed", ""))
with grpc.insecure_channel(sys.argv[1]) as foreign:
    grpc.channel_ready_future(foreign).result(PATIENCE)
    in_child(lambda: assert_refused(connect))
