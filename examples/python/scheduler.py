import json
from itertools import chain

from ordinal.store import Client, StoreError, Task, Writes

with Client() as client, client.placer("node/") as placer, client.subscribe("job/") as records:
    for job in chain(client.scan("job/"), (row for record in records for row in record.changes.values() if row)):
        # The job leaves the queue as it is placed. Its call ends if it is withdrawn, or another copy is faster.
        dequeue = Writes().require_value(job.key, job.value).delete(job.key)
        try:
            task = Task(b"task/" + job.key.removeprefix(b"job/"), job.value, json.loads(job.value), writes=dequeue)
            call = placer.place(task, wait=365 * 86_400, reserve="reservation/")
            call.add_done_callback(lambda done: print(done.exception() or done.result(), flush=True))
        except (TypeError, ValueError, RecursionError, StoreError) as error:
            print(f"{job.key!r} is invalid or not accepted: {error}", flush=True)
