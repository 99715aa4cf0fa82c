"""Keeps a forked process from the connections of its parent.

The child has a copy of the session, so the store would take its transactions for retries. It also has a copy of gRPC's
state without gRPC's threads, so even a new connection could hang, or take the parent's replies.
"""

import gc
import os
import time
from contextlib import suppress
from pathlib import Path

from ._errors import StoreError

SHUTDOWN_SECONDS = 2

_clients: set[int] = set()
_has_closed = False
# The last process that has used gRPC; 0 if gRPC had shut down at its fork.
_process = 0


def is_inherited() -> bool:
    """Returns whether this process was forked while gRPC ran."""
    return _process not in (0, os.getpid())


def refuse_inherited() -> None:
    """Call it before taking a lock, because a thread of the parent may have held that one."""
    if is_inherited():
        raise StoreError(
            f"this process was forked while the process {_process} used gRPC, which does not survive that; "
            'use multiprocessing.get_context("spawn"), or close all clients and subscriptions before the fork'
        )


def note_connected(client: object) -> None:
    global _process
    refuse_inherited()
    _process = os.getpid()
    _clients.add(id(client))


def note_closed(client: object) -> None:
    global _has_closed
    _clients.discard(id(client))
    _has_closed = True


def _runs_grpc() -> bool:
    """Looks for the threads of gRPC, which another library may use too. Only Linux shows them."""
    names = set()
    for thread in Path("/proc/self/task").iterdir() if Path("/proc/self/task").is_dir() else ():
        with suppress(OSError):  # It has ended.
            names.add((thread / "comm").read_bytes())
    return any(name.startswith((b"grpc_", b"event_engine")) for name in names) if names else bool(_process)


def _before_fork() -> None:
    global _has_closed, _process
    if _clients or is_inherited():
        return
    # gRPC shuts down a moment after its last object is collected.
    deadline = time.monotonic() + SHUTDOWN_SECONDS
    while _has_closed and _runs_grpc() and time.monotonic() < deadline:
        gc.collect()
        time.sleep(0.02)
    _has_closed, _process = False, os.getpid() if _runs_grpc() or _clients else 0


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_before_fork)
