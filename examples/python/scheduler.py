"""Places the jobs under job/, such as {"cpu": 2}, on the pools under node/. Any number of copies can run."""

import json
from concurrent.futures import Future
from time import monotonic

from ordinal.store import Client, Placement, Row, Task, Writes, wait_any

with Client() as client, client.mirror("job/") as queue, client.placer("node/") as placer:
    calls: dict[Row, Future[Placement]] = {}
    paused: dict[Row, float] = {}  # A job that cannot be placed is tried again after a minute.
    while True:
        view = queue.view()
        jobs = set(view.scan("job/"))
        paused = {job: since for job, since in paused.items() if monotonic() - since < 60}
        for job, call in list(calls.items()):
            if job not in jobs and call.cancel():  # It was withdrawn, or another copy has placed it.
                del calls[job]
            elif call.done():
                print(calls.pop(job).exception() or call.result(), flush=True)
                if not call.exception() and call.result().status != "FULL":
                    paused[job] = monotonic()
        for job in sorted(jobs - calls.keys() - paused.keys(), key=lambda job: job.modified_at):
            dequeue = Writes().require_value(job.key, job.value).delete(job.key)
            try:
                task = Task(b"task/" + job.key.removeprefix(b"job/"), job.value, json.loads(job.value), writes=dequeue)
                calls[job] = placer.place(task, wait=3600, reserve="reservation/")
            except (TypeError, ValueError, RecursionError) as error:
                print(f"{job.key!r} is invalid: {error}", flush=True)
                paused[job] = monotonic()
        wait_any(view, timeout=1)
