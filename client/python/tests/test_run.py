"""`run` in the pipe of a replay, and against scripted managers."""

import json
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from states import Json, instance, job

from ordinal.scheduler import ManagerError, Plan, State, fill, run
from ordinal.scheduler._managers import endpoints

PACKAGE = Path(__file__).parents[1]
NOISY = """
import os
from ordinal.scheduler import Plan, run
print("early", flush=True)
def policy(state):
    os.write(1, b"native ")
    print("refused:", [str(each.cause) for each in state.refusals.values()])
    plan = Plan()
    for job in state.waiting:
        plan.wait(job, job.tags.get("why", ""))
    return plan
run("noisy", policy)
"""


def replay(arguments: list[str], *states: Json) -> tuple[list[Json], str]:
    variables = {"ORDINAL_REPLAY": "1", "PYTHONPATH": str(PACKAGE / "src")}
    lines = "".join(json.dumps(each) + "\n" for each in states)
    done = subprocess.run(
        [sys.executable, "-B", *arguments], input=lines, env=variables, capture_output=True, text=True
    )
    assert done.returncode == 0, done.stderr
    return [json.loads(line) for line in done.stdout.splitlines()], done.stderr


def test_a_replay_needs_no_library_survives_prints_and_cuts_long_plans() -> None:
    many = {"more": True, "jobs": [job(f"j{at}") for at in range(5001)]}
    invalid = {"order": "2", "refusals": [{"job": "j1", "cause": "INVALID", "message": "Too large."}]}
    plans, log = replay(["-S", "-c", NOISY], many, {"order": "1"}, invalid, invalid)
    assert [(plan["order"], len(plan["items"])) for plan in plans] == [("1", 5000), ("2", 5000), ("2", 5000)]
    assert log.startswith("early\nnative refused: []")
    assert "refused: ['INVALID', 'LIMIT']" in log
    assert log.count("Too large.") == 1


def test_a_plan_fits_into_a_request() -> None:
    [plan], _ = replay(["-c", NOISY], {"jobs": [job(f"j{at}", tags={"why": "ü" * 300}) for at in range(1000)]})
    assert 2**18 < len(json.dumps(plan)) < 2**20
    assert plan["items"][0]["reason"] == "ü" * 200


def example(name: str, instances: list[Json], *jobs: Json) -> Json:
    file = PACKAGE.parents[1] / "examples/python" / f"{name}.py"
    return replay([str(file)], {"time": 100, "instances": instances, "jobs": jobs})[0][0]


@pytest.mark.parametrize("name", ["shortest_remaining", "least_attained"])
def test_a_new_short_job_suspends_an_old_long_one(name: str) -> None:
    plan = example(name, [instance("a", 1)], job("long", 1, "a", runningSince=0), job("new", 1, tags={"duration": "5"}))
    assert [(item["action"], item["job"]) for item in plan["items"]] == [("SUSPEND", "long"), ("START", "new")]


def test_the_scheduler_of_the_manual_takes_the_emptiest_instance() -> None:
    blocks = (PACKAGE.parents[1] / "docs/develop/python.md").read_text().split("```python\n")
    program = next(block for block in blocks if block.startswith("from ordinal.scheduler")).partition("```")[0]
    [plan], _ = replay(["-c", program], {"instances": [instance("a", 1), instance("b", 2)], "jobs": [job("x", 1)]})
    assert [item["instances"] for item in plan["items"]] == [["b"]]


def test_least_attained_wakes_at_the_end_of_a_slice() -> None:
    plan = example("least_attained", [instance("a", 1)], job("x", 1), job("y", 1, "a", runningSince=90))
    assert (plan["items"], plan["wakeAt"]) == ([], 150)


def test_the_assignment_starts_more_than_first_fit() -> None:
    plan = example("assignment", [instance("a", 2), instance("b", 1)], job("x", 1), job("y", 2))
    assert {item["job"]: item["instances"] for item in plan["items"]} == {"x": ["b"], "y": ["a"]}


def test_it_signs_fails_over_follows_the_cursor_and_ends_at_a_refusal(tmp_path: Path) -> None:
    answers: list[tuple[int, Json]] = [
        (503, {}),
        (200, {"cursor": "c1", "more": True, "instances": [instance("a")]}),
        (200, {"cursor": "c2", "order": "9", "jobs": [job("j")]}),
        (200, {"wakeAt": 5, "refusals": [{"job": "j", "cause": "OF_A_LATER_RELEASE"}]}),
        (200, {"cursor": "c3", "order": "9"}),
        (400, {"__type": "AccessDeniedException", "message": "team may not"}),
    ]
    requests, signatures, refused = [], [], []

    class Manager(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            requests.append((self.path, json.loads(self.rfile.read(int(self.headers["Content-Length"])))))
            signatures.append(self.headers["Authorization"])
            status, answer = answers.pop(0)
            self.send_response(status)
            self.end_headers()
            self.wfile.write(json.dumps(answer).encode())

    def policy(state: State) -> Plan:
        refused.append(list(state.refusals))
        return fill(state, state.waiting)

    (tmp_path / "env").write_text("export AWS_ACCESS_KEY_ID=team\nexport AWS_SECRET_ACCESS_KEY='a b'\n")
    with HTTPServer(("127.0.0.1", 0), Manager) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        urls = [f"http://127.0.0.1:{server.server_port}/{name}" for name in ("first", "second")]
        with pytest.raises(ManagerError, match="team may not"):
            run("mine", policy, cluster="lab", managers=urls, profile=tmp_path)
        server.shutdown()
    assert [path for path, _ in requests] == ["/first/"] + ["/second/"] * 5
    assert requests[3][1]["plan"] == {"order": "9", "items": [{"job": "j", "action": "START", "instances": ["a"]}]}
    assert requests[4][1] == {"cluster": "lab", "scheduler": "mine", "cursor": "c2", "wakeAt": 5}
    assert refused == [[], ["j"]]
    assert all("Credential=team/" in each for each in signatures)


def test_only_an_endpoint_among_the_servers_brings_in_the_others() -> None:
    servers = {"ORDINAL_ADDRESSES": "a:7001,b:7001"}
    assert endpoints(servers | {"AWS_ENDPOINT_URL": "https://b:7500"}) == ["https://b:7500", "https://a:7500"]
    assert endpoints(servers | {"AWS_ENDPOINT_URL": "https://c:7500"}) == ["https://c:7500"]
