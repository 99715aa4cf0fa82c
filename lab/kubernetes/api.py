"""A small client of the API server. The scripts pass the run's folder in KUBE_WORK, and the address in KUBE_HOST and KUBE_PORT."""

import http.client
import json
import os
import pathlib
import re
import ssl
import threading
import time
import urllib.parse

WORK, PORT = pathlib.Path(os.environ["KUBE_WORK"]), int(os.environ["KUBE_PORT"])
HOST = os.environ.get("KUBE_HOST", "127.0.0.1")
TLS = ssl.create_default_context(cafile=WORK / "certificate.pem")
TOKEN = (WORK / "tokens.csv").read_text().split(",")[0]
CORE = "/api/v1/namespaces/test"
# A write that is in flight when the store's leader dies fails, on etcd too. Only runs that kill it repeat requests.
RETRIES = 5 if os.environ.get("KUBE_RETRY") else 0
local = threading.local()


class Failed(Exception):
    """A request failed, or its answer is not the expected one."""


class Fatal(Exception):
    """The run cannot continue."""


def same(found, wanted, what):
    if found != wanted:
        raise Failed(f"{what}: {found!r:.300} instead of {wanted!r:.300}")


def until(what, condition, seconds=90, pause=0.25):
    """Polls the condition until it is true, and returns its value."""
    deadline, last = time.monotonic() + seconds, ""
    while time.monotonic() < deadline:
        try:
            if found := condition():
                return found
        except (Failed, OSError, http.client.HTTPException) as e:
            last = f" ({e})"
        time.sleep(pause)
    raise Failed(f"not within {seconds} s: {what}{last}")


def connect(seconds=70):
    return http.client.HTTPSConnection(HOST, PORT, context=TLS, timeout=seconds)


def send(connection, method, path, body, query):
    kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
    connection.request(method, path + "?" + urllib.parse.urlencode(query), body and json.dumps(body).encode(),
                       {"Authorization": "Bearer " + TOKEN, "Content-Type": kind})
    return connection.getresponse()


def call(method, path, body=None, **query):
    """Returns the status, and the answer as JSON or text."""
    status, answer = call_once(method, path, body, query)
    for _ in range(RETRIES):
        if status < 500 or not path.startswith("/api"):
            break
        print(f"       repeating {method} {path} after {status}", flush=True)
        time.sleep(0.5)
        status, answer = call_once(method, path, body, query)
        # The first attempt may have taken effect although it failed.
        if (method, status) == ("POST", 409):
            return 201, get(path + "/" + body["metadata"]["name"])
        if (method, status) == ("PUT", 409):
            return 200, get(path)
        if (method, status) == ("DELETE", 404):
            return 200, answer
    return status, answer


def call_once(method, path, body, query):
    if not hasattr(local, "connection") or time.monotonic() - local.used > 30:
        local.connection = connect()
    local.used = time.monotonic()
    try:
        answer = send(local.connection, method, path, body, query)
        text = answer.read().decode()
    except Exception:
        local.connection.close()
        raise
    return answer.status, json.loads(text) if "json" in answer.getheader("Content-Type", "") else text


def do(method, path, body=None, **query):
    status, answer = call(method, path, body, **query)
    if status >= 300:
        said = answer.get("message") if isinstance(answer, dict) else re.findall(r"\[-\].*", answer) or answer
        raise Failed(f"{method} {path}: {status} {said!s:.300}")
    return answer


def get(path, **query):
    return do("GET", path, **query)


def refusal(method, path, body=None, **query):
    status, answer = call(method, path, body, **query)
    return status, answer.get("reason")


def watch(path, after, count, **query):
    """The next events, fewer if they take over a minute."""
    connection = connect()
    try:
        answer = send(connection, "GET", path, None, dict(query, watch=1, resourceVersion=after, timeoutSeconds=60))
        same(answer.status, 200, "status of a watch")
        return [json.loads(line) for _, line in zip(range(count), answer)]
    finally:
        connection.close()


def resource(name, labels=None, **fields):
    return {"metadata": {"name": name, "labels": labels or {}}, **fields}


def version(item):
    return item["metadata"]["resourceVersion"]


def names(items):
    return [item["metadata"]["name"] for item in items]


def metric(name, *labels):
    lines = (line for line in get("/metrics").splitlines() if line.startswith(name + "{"))
    return sum(float(line.split()[-1]) for line in lines if all(label in line for label in labels))


def stat(pid):
    """The fields of /proc/PID/stat from the state on; None if the process has ended."""
    try:
        fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return None
    return None if fields[0] == "Z" else fields


def ready(pid):
    def answers():
        if not stat(pid):
            raise Fatal("kube-apiserver has ended; see apiserver.log")
        return get("/readyz", verbose=1)

    try:
        return until("readyz", answers, 180)
    except Failed as e:
        raise Fatal(e) from None


def make_namespace():
    do("POST", "/api/v1/namespaces", resource("test"))
    until("the namespace gets its service account", lambda: get(CORE + "/serviceaccounts/default"), 180)


def make_node(name, room):
    status = {"capacity": room, "allocatable": room, "conditions": [{"type": "Ready", "status": "True"}]}
    do("POST", "/api/v1/nodes", resource(name, {"kubernetes.io/hostname": name}, status=status))


def pod_spec(resources, **more):
    """A pod has no grace period, because no kubelet would confirm its end."""
    return {"containers": [{"name": "main", "image": "none", "resources": resources}],
            "terminationGracePeriodSeconds": 0, "automountServiceAccountToken": False, **more}
