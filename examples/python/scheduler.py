"""Places the jobs under job/, such as {"cpu": 2}, on the pools under node/. Any number of copies can run."""

import json
from concurrent.futures import Future

from ordinal.store import Client, Placement, Row, Task, Writes, wait_any

with Client() as client, client.mirror("job/") as queue, client.placer("node/") as placer:
    calls: dict[Row, Future[Placement]] = {}
    while True:
        view = queue.view()
        jobs = set(view.scan("job/"))
        for job, call in list(calls.items()):
            if job not in jobs and call.cancel():  # It was withdrawn, or another copy has placed it.
                del calls[job]
            elif call.done():
                print(calls.pop(job).exception() or call.result(), flush=True)
        for job in sorted(jobs - calls.keys(), key=lambda job: job.modified_at):
            dequeue = Writes().require_value(job.key, job.value).delete(job.key)
            task = Task(job.key.replace(b"job/", b"task/", 1), job.value, json.loads(job.value), writes=dequeue)
            calls[job] = placer.place(task, wait=3600, reserve="reservation/")
        wait_any(view, timeout=1)
