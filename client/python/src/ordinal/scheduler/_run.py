"""The loop around a policy."""

import io
import json
import os
import sys
from collections.abc import Callable, Sequence
from contextlib import closing, suppress
from pathlib import Path
from typing import TextIO

from .._settings import split, variables
from ._managers import LOG, Managers, endpoints
from ._messages import Cause, Json, Refusal, read_refusal
from ._plan import Plan, write_plan
from ._state import State

Policy = Callable[[State], Plan]


def _take_stdout() -> TextIO:
    """Returns the pipe to the replay. All other output goes to stderr from now on, also that of native code."""
    pipe = os.fdopen(os.dup(1), "w", encoding="utf-8")
    os.dup2(2, 1)
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(line_buffering=True)
    return pipe


# This happens at the import, because a program may print before it calls `run`.
_PIPE = _take_stdout() if os.environ.get("ORDINAL_REPLAY") == "1" else None


def run(
    name: str,
    policy: Policy,
    *,
    cluster: str = "default",
    managers: str | Sequence[str] | None = None,
    profile: str | Path | None = None,
) -> None:
    """Schedules the jobs that name the scheduler `name`, until the replay ends or the user presses Ctrl-C.

    Under `ordinal replay --exec` it gets all jobs of the replay. Otherwise it calls the URLs `managers`. The default
    URLs, the access key and the trusted CA come from the variables of the AWS CLI, or from the profile in the folder
    `profile`. It waits while no manager answers. It raises `ManagerError`, and whatever the policy raises.
    """
    with suppress(KeyboardInterrupt):
        if _PIPE:
            _replay(policy, _PIPE)
            return
        settings = variables(profile)
        urls = split(managers) if isinstance(managers, str) else managers
        with closing(Managers(endpoints(settings) if urls is None else urls, settings)) as link:
            _serve(policy, link, {"cluster": cluster, "scheduler": name})


def _replay(policy: Policy, pipe: TextIO) -> None:
    state = State()
    refused: list[Refusal] = []
    cut: list[Refusal] = []
    for line in sys.stdin.buffer:
        part = json.loads(line)
        state.apply(part)
        refused += map(read_refusal, part.get("refusals", ()))
        if not part.get("more"):
            plan, cut = _decide(policy, state, refused + cut)
            refused = []
            print(json.dumps(plan), file=pipe, flush=True)


def _serve(policy: Policy, managers: Managers, names: Json) -> None:
    state = State()
    refused: list[Refusal] = []
    cursor = ""
    wake: Json = {}
    while True:
        part = managers.call("GetSchedulerState", {**names, "cursor": cursor, **wake})
        state.apply(part)
        cursor = part.get("cursor", "")
        if not part.get("more"):
            plan, cut = _decide(policy, state, refused)
            result = managers.call("CommitPlan", {**names, "plan": plan})
            refused = [*map(read_refusal, result.get("refusals", ())), *cut]
            wake = {"wakeAt": result["wakeAt"]} if "wakeAt" in result else {}


def _decide(policy: Policy, state: State, refused: list[Refusal]) -> tuple[Json, list[Refusal]]:
    new = [each for each in refused if each.cause is Cause.INVALID and each != state.refusals.get(each.job)]
    if new:
        LOG.warning("the item for the job %r is not valid (1 of %d): %s", new[0].job, len(new), new[0].message)
    state.refusals = {each.job: each for each in refused}
    plan = policy(state)
    if not isinstance(plan, Plan):
        raise TypeError(f"the policy has returned {plan!r}; return a Plan, which may be empty")
    return write_plan(plan, state.order)
