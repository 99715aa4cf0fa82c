"""Waits for several things in blocking code."""

from concurrent.futures import FIRST_COMPLETED, Future, InvalidStateError, wait
from contextlib import ExitStack, suppress
from typing import Any

from ._follower import OUTAGE_CHECK_SECONDS, Version
from ._forks import refuse_inherited
from ._pool_watch import PoolView
from ._view import View


def _version_of(view: object) -> Version:
    version = getattr(view, "_version", None)
    if not isinstance(version, Version):
        raise TypeError(f"cannot wait for {view!r}; give a future, or the view() of a mirror or watch")
    return version


def wait_any(*things: View | PoolView | Future[Any], timeout: float | None = None) -> bool:
    """Waits until a future is done, or a mirror or watch has changed or ended since it returned one of the views.

    It returns False after `timeout` seconds. Without `timeout`, it raises the `outage` of a mirror or watch.
    """
    refuse_inherited()
    if not things:
        raise ValueError("there is nothing to wait for; give at least one view or future")
    futures = [each for each in things if isinstance(each, Future)]
    versions = [_version_of(each) for each in things if not isinstance(each, Future)]
    outdated: Future[None] = Future()

    def check() -> None:
        if any(each.is_outdated for each in versions):
            with suppress(InvalidStateError):  # Another thread was faster.
                outdated.set_result(None)

    with ExitStack() as listeners:
        for each in versions:
            listeners.enter_context(each.copy.changed.listening(check))
        check()
        while not wait(
            [outdated, *futures], OUTAGE_CHECK_SECONDS if timeout is None else timeout, FIRST_COMPLETED
        ).done:
            if timeout is not None:
                return False
            for each in versions:
                if outage := each.copy.outage:
                    raise outage
    return True
