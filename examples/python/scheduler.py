"""Places the jobs under job/, such as {"cpu": 2}, on the pools under node/. Any number of copies can run."""

import json
from concurrent.futures import Future

from ordinal.store import Client, Placement, Row, Task, Writes, wait_any

with Client() as client, client.mirror("job/") as queue, client.placer("node/") as placer:
    calls: dict[Row, Future[Placement]] = {}
    settled: set[Row] = set()  # Only a change of the job is worth another try.
    while True:
        view = queue.view()
        jobs = set(view.scan("job/"))
        settled &= jobs
        for job, call in list(calls.items()):
            if job not in jobs and call.cancel():  # It was withdrawn, or another copy has placed it.
                del calls[job]
            elif call.done():
                print(calls.pop(job).exception() or call.result(), flush=True)
                if not call.exception() and call.result().status != "FULL":
                    settled.add(job)
        for job in sorted(jobs - calls.keys() - settled, key=lambda job: job.modified_at):
            dequeue = Writes().require_value(job.key, job.value).delete(job.key)
            try:
                task = Task(b"task/" + job.key.removeprefix(b"job/"), job.value, json.loads(job.value), writes=dequeue)
                calls[job] = placer.place(task, wait=3600, reserve="reservation/")
            except (TypeError, ValueError, RecursionError) as error:
                print(f"{job.key!r} is invalid: {error}", flush=True)
                settled.add(job)
        wait_any(view, timeout=1)
