"""Fills a cluster with Secrets of 1 MB and with custom kinds, and checks that all of them work."""

import base64
import concurrent.futures
import random
import time

import api

SECRETS = api.CORE + "/secrets"
THREADS = 4


def for_each(what, count, step):
    began = time.monotonic()
    with concurrent.futures.ThreadPoolExecutor(THREADS) as threads:
        for done, _ in enumerate(threads.map(step, range(int(count))), 1):
            if done % 100 == 0:
                print(f"       {done} of {count}", flush=True)
    print(f"ok     {count} {what} ({time.monotonic() - began:.0f} s)", flush=True)


def content(number):
    """Random, so that the store cannot compress it."""
    return {"value": base64.b64encode(random.Random(number).randbytes(1_000_000)).decode()}


def objects(kind):
    return f"/apis/group{kind % 25}.example.com/v1/kind{kind}s"


def make_kind(kind):
    group = f"group{kind % 25}.example.com"
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    spec = {"group": group, "scope": "Cluster", "names": {"plural": f"kind{kind}s", "kind": f"Kind{kind}"}, "versions": [version]}
    api.do("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", api.resource(f"kind{kind}s.{group}", spec=spec))


def check_watch(kind, name):
    """The event comes from the API server's cache, so that cache's own watch of the store must work."""
    path = objects(kind)
    before = api.version(api.until(f"the list of {path}", lambda: api.get(path, resourceVersion=0), pause=0.05))
    api.do("POST", path, api.resource(name, apiVersion=path.split("/")[2] + "/v1", kind=f"Kind{kind}"))
    events = api.watch(path, before, 1)
    api.same([(each["type"], each["object"]["metadata"].get("name")) for each in events], [("ADDED", name)], f"events of {path}")


def check_secret(number):
    """Reads the cache, which the API server has filled from one answer with all Secrets."""
    api.same(api.get(f"{SECRETS}/secret-{number}", resourceVersion=0)["data"], content(number), f"Secret {number}")


def fill(pid, megabytes, kinds):
    api.ready(pid)
    api.do("POST", "/api/v1/namespaces", api.resource("test"))
    for_each("Secrets are stored", megabytes, lambda n: api.do("POST", SECRETS, api.resource(f"secret-{n}", data=content(n))))
    for_each("kinds are defined", kinds, make_kind)
    for_each("kinds deliver events", kinds, lambda kind: check_watch(kind, "first"))


def intact(pid, megabytes, kinds, name):
    began = time.monotonic()
    api.ready(pid)
    print(f"ok     the API server is ready ({time.monotonic() - began:.0f} s)", flush=True)
    for_each("Secrets are unchanged", megabytes, check_secret)
    for_each("kinds deliver events", kinds, lambda kind: check_watch(kind, name))
