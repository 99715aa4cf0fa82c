"""The example scheduler.py, against a real store."""

import os
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest

from ordinal.store import Client, Transaction

pytestmark = pytest.mark.store

SCHEDULER = Path(__file__).parents[3] / "examples/python/scheduler.py"


def test_it_reports_each_hopeless_job_and_goes_on(client: Client) -> None:
    addresses = os.environ["ORDINAL_TEST_ADDRESSES"]
    environment = os.environ | {"ORDINAL_ADDRESSES": addresses, "PYTHONPATH": os.pathsep.join(sys.path)}
    with ExitStack() as stack:
        stack.callback(client.commit, Transaction().delete_range("job/").delete_range("task/").delete("node/n1"))
        client.commit(Transaction().create_pool("node/n1", {"cpu": 8}).put("task/old", ""))
        command = [sys.executable, str(SCHEDULER)]
        scheduler = stack.enter_context(subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True))
        stack.callback(scheduler.kill)
        assert scheduler.stdout
        for name, value, report in [
            ("text", "two CPUs", "b'job/text' is invalid"),
            ("list", "[2]", "b'job/list' is invalid"),
            ("empty", "{}", "b'job/empty' is invalid"),
            ("half", '{"cpu": 0.5}', "b'job/half' is invalid"),
            ("large", '{"cpu": 9}', "never fits: task/large"),
            ("old", '{"cpu": 1}', "task/old exists already"),
            ("web", '{"cpu": 1}', "placed task/web"),
            ("large", '{"cpu": 7}', "placed task/large"),
        ]:
            client.put(f"job/{name}", value)
            assert scheduler.stdout.readline().startswith(report)
        with client.subscribe("reservation/") as reservations:
            client.put("job/withdrawn", '{"cpu": 8}')
            next(reservations)
            client.delete("job/withdrawn")
            assert scheduler.stdout.readline().startswith("refused")
            assert next(reservations).changes == {b"reservation/task/withdrawn": None}
