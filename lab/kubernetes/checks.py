"""What kubernetes.sh checks. A check runs in one of three phases: start, use, and after a restart."""

import collections
import json
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from api import (
    CORE, WORK, Failed, Fatal, do, get, make_namespace, make_node, metric, names, pod_spec, ready, refusal, resource,
    same, until, version, watch)

APPS = "/apis/apps/v1/namespaces/test"
WIDGETS = "/apis/example.com/v1/namespaces/test/widgets"
EVENTS = "/api/v1/namespaces/default/events"
CHECKS = []
seen = {}


def check(phase, title, *arguments):
    def add(function):
        CHECKS.append((phase, title, lambda: function(*arguments)))
        return function

    return add


@check("restart", "after a kill, the apiserver is ready again")
@check("start", "readyz and livez, with their checks of the store")
def health():
    report = ready(seen["pid"])
    same([name for name in ("etcd", "etcd-readiness") if f"[+]{name} ok" not in report], [], "checks not passed")
    same(get("/livez"), "ok", "livez")


@check("use", "a new namespace gets its service account")
def namespace():
    make_namespace()
    do("POST", CORE + "/secrets", resource("old-1"))
    do("POST", CORE + "/secrets", resource("old-2"))
    seen["old"] = get(CORE + "/secrets", limit=1)["metadata"]
    do("POST", CORE + "/secrets", resource("old-3"))


@check("use", "a configmap is created once, read, changed and deleted")
def configmap():
    made = do("POST", CORE + "/configmaps", resource("plain", data={"a": "1"}))
    path = CORE + "/configmaps/plain"
    same(get(path), made, "what is read")
    same(refusal("POST", CORE + "/configmaps", resource("plain")), (409, "AlreadyExists"), "a second creation")
    changed = do("PATCH", path, {"data": {"b": "2"}})
    same(get(path)["data"], {"a": "1", "b": "2"}, "data")
    same(int(version(changed)) > int(version(made)), True, "the resourceVersion has grown")
    do("DELETE", path)
    same(refusal("GET", path), (404, "NotFound"), "a read after the deletion")


@check("use", "a configmap of the largest size, 1 MiB, is stored and replaced")
def large():
    do("POST", CORE + "/configmaps", resource("large", data={"a": "x" * 2**20}))
    do("PATCH", CORE + "/configmaps/large", {"data": {"a": "y" * 2**20}})
    same(get(CORE + "/configmaps/large")["data"]["a"], "y" * 2**20, "data")
    do("DELETE", CORE + "/configmaps/large")


@check("use", "a stale update and a stale deletion get 409")
def stale():
    path = CORE + "/configmaps/stale"
    old = do("POST", CORE + "/configmaps", resource("stale", data={"a": "1"}))
    do("PUT", path, dict(old, data={"a": "2"}))
    same(refusal("PUT", path, dict(old, data={"a": "3"})), (409, "Conflict"), "the update")
    same(refusal("DELETE", path, {"preconditions": {"resourceVersion": version(old)}}), (409, "Conflict"), "the deletion")
    same(get(path)["data"], {"a": "2"}, "data")


@check("use", "of 60 concurrent patches none is lost, and each has its own resourceVersion")
def concurrent():
    path = CORE + "/configmaps/shared"
    do("POST", CORE + "/configmaps", resource("shared"))
    with ThreadPoolExecutor(6) as pool:
        answers = list(pool.map(lambda i: do("PATCH", path, {"data": {f"k{i}": "v"}}), range(60)))
    same(len(get(path)["data"]), 60, "entries")
    same(len(set(map(version, answers))), 60, "resourceVersions")


@check("use", "a list in pages shows one moment, from the store", "secrets")
@check("use", "a list in pages shows one moment, from the cache", "configmaps")
def pages(kind):
    path = f"{CORE}/{kind}"
    for i in range(25):
        do("POST", path, resource(f"page-{i * 7 % 25:02}"))
    whole = get(path)["items"]
    same(names(whole), sorted(names(whole)), "order")
    page = get(path, limit=7)
    moment, items = version(page), page["items"]
    do("DELETE", path + "/page-20")
    do("PATCH", path + "/page-21", {"metadata": {"labels": {"late": "yes"}}})
    do("POST", path, resource("page-99"))
    while page["metadata"].get("continue") and len(items) < len(whole):
        same(page["metadata"].get("remainingItemCount"), len(whole) - len(items), "remainingItemCount")
        page = get(path, limit=7, **{"continue": page["metadata"]["continue"]})
        same(version(page), moment, "resourceVersion of a page")
        items += page["items"]
    same(items, whole, "the pages together")
    same(get(path, resourceVersion=moment, resourceVersionMatch="Exact")["items"], whole, "a list of the past")


@check("use", "a watch from a resourceVersion has each change once and in order, from the store", "secrets")
@check("use", "a watch from a resourceVersion has each change once and in order, from the cache", "configmaps")
def watches(kind):
    path = f"{CORE}/{kind}"
    before = version(get(path, limit=1))
    made = do("POST", path, resource("watched", {"step": "1"}))
    changed = do("PATCH", path + "/watched", {"metadata": {"labels": {"step": "2"}}})
    do("DELETE", path + "/watched")
    again = do("POST", path, resource("watched", {"step": "3"}))
    events = watch(path, before, 4, labelSelector="step")
    same([(e["type"], e["object"]["metadata"].get("labels", {}).get("step")) for e in events],
         [("ADDED", "1"), ("MODIFIED", "2"), ("DELETED", "2"), ("ADDED", "3")], "events")
    same([version(events[i]["object"]) for i in (0, 1, 3)], list(map(version, (made, changed, again))), "versions")
    same([e["type"] for e in watch(path, version(made), 1, labelSelector="step=1")], ["DELETED"], "leaving a selection")


@check("use", "consistent lists come from the cache, which needs the store's reports of progress")
def progress():
    def served():
        return metric("apiserver_watch_cache_consistent_read_total", '"podtemplates"', 'fallback="false"', 'success="true"')

    before = served()
    for i in range(5):
        written = do("POST", CORE + "/secrets", resource(f"progress-{i}"))
        same(int(version(get(CORE + "/podtemplates"))) >= int(version(written)), True, "the list is up to date")
    same(served() - before >= 5, True, "the cache served all five")


@check("use", "a CRD is established, and its resources are created, changed, selected and deleted")
def custom():
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    do("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", resource("widgets.example.com", spec={
        "group": "example.com", "scope": "Namespaced", "names": {"plural": "widgets", "kind": "Widget"},
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}]}))
    until("widgets are served", lambda: get(WIDGETS))
    for i in range(6):
        do("POST", WIDGETS, resource(f"w{i}", {"odd": str(i % 2)}, apiVersion="example.com/v1", kind="Widget", spec={"size": i}))
    do("PATCH", WIDGETS + "/w0", {"spec": {"size": 9}})
    do("DELETE", WIDGETS, labelSelector="odd=1")
    same([widget["spec"]["size"] for widget in get(WIDGETS)["items"]], [9, 2, 4], "sizes")


def scale(count):
    """Answers the nodes of the pods."""
    def nodes():
        found = [pod["spec"].get("nodeName") for pod in get(CORE + "/pods")["items"]]
        return len(found) == count and all(found) and found

    do("PATCH", APPS + "/deployments/web/scale", {"spec": {"replicas": count}})
    return until(f"{count} pods, all bound", nodes, 150)


@check("use", "a Deployment grows to 12 pods, which fill 3 nodes")
def grow():
    for i in range(3):
        make_node(f"node-{i}", {"cpu": "4", "memory": "8Gi", "pods": "110"})
    labels = {"app": "web"}
    do("POST", APPS + "/deployments", resource("web", spec={
        "replicas": 1, "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod_spec({"requests": {"cpu": "1"}})}}))
    same(collections.Counter(scale(12)), {f"node-{i}": 4 for i in range(3)}, "pods by node")


@check("use", "the Deployment shrinks to 2 pods")
def shrink():
    scale(2)


@check("use", "scheduler and controller manager are elected, and renew their Leases")
def elections():
    for name in ("kube-scheduler", "kube-controller-manager"):
        path = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/" + name
        first = get(path)["spec"]["renewTime"]
        until(name + " renews", lambda: get(path)["spec"]["renewTime"] > first, 30)


@check("use", "an event ends with its lease in the store, and a watch sees that")
def event():
    begun = time.monotonic()
    made = do("POST", CORE + "/events", resource("brief", involvedObject={"kind": "Pod", "namespace": "test", "name": "p"}))
    same(get(CORE + "/events/brief"), made, "what is read")
    events = watch(CORE + "/events", version(made), 1, fieldSelector="metadata.name=brief")
    same([e["type"] for e in events], ["DELETED"], "events")
    same(time.monotonic() - begun > 13, True, "it lasted about its 15 s")
    same(refusal("GET", CORE + "/events/brief"), (404, "NotFound"), "a read afterwards")


@check("use", "after a compaction, an old list, an old page and an old watch get 410 Gone")
def compaction():
    path, old = CORE + "/secrets", seen["old"]
    until("the list is gone", lambda: refusal(
        "GET", path, resourceVersion=old["resourceVersion"], resourceVersionMatch="Exact") == (410, "Expired"))
    same(refusal("GET", path, limit=1, **{"continue": old["continue"]}), (410, "Expired"), "the next page")
    events = watch(path, int(old["resourceVersion"]) - 1, 1)
    same([(e["type"], e["object"].get("code")) for e in events], [("ERROR", 410)], "the watch")
    same(names(get(path, limit=3)["items"]), ["old-1", "old-2", "old-3"], "the present")


@check("use", "the apiserver's metrics have the number of objects and the size of the store")
def figures():
    count = len(get("/api/v1/secrets")["items"])
    until(f"{count} secrets are counted", lambda: metric("apiserver_storage_objects", '"secrets"') == count, 30)
    same(metric("apiserver_storage_size_bytes") > 0, True, "there is a size")


def everything():
    paths = (CORE + "/configmaps", CORE + "/secrets", CORE + "/pods", WIDGETS, "/api/v1/nodes")
    return [[path, item["metadata"]["uid"], version(item)] for path in paths for item in get(path)["items"]]


@check("use", "two lists of everything agree")
def before_restart():
    seen["everything"] = everything()
    same(everything(), seen["everything"], "objects")
    # Its lease is to span the restart.
    do("POST", EVENTS, resource("late", involvedObject={"kind": "Pod", "namespace": "default", "name": "p"}))


@check("restart", "every object is still there, with its resourceVersion")
def after_restart():
    same(until("all are listed", everything), seen["everything"], "objects")


@check("restart", "controllers and scheduler go on: the Deployment grows to 5 pods")
def go_on():
    scale(5)


@check("restart", "garbage collection removes the ReplicaSet and the pods of a deleted Deployment")
def garbage():
    same(len(get(APPS + "/replicasets")["items"]), 1, "ReplicaSets before")
    do("DELETE", APPS + "/deployments/web", {"propagationPolicy": "Background"})
    until("they are gone", lambda: not get(APPS + "/replicasets")["items"] and not get(CORE + "/pods")["items"], 150)


@check("restart", "a deleted namespace goes with all that is in it, and an event from before the restart with its lease")
def namespace_ends():
    do("DELETE", CORE)
    until("it is gone", lambda: refusal("GET", CORE) == (404, "NotFound"), 150)
    same(get("/api/v1/secrets")["items"] + get("/apis/example.com/v1/widgets")["items"], [], "what is left")
    until("the event is gone", lambda: refusal("GET", EVENTS + "/late") == (404, "NotFound"))


def run_checks(phase, pid):
    file = WORK / "seen.json"
    seen.update(json.loads(file.read_text()) if file.exists() else {"held": 0}, pid=pid)
    for title, function in [each[1:] for each in CHECKS if each[0] == phase]:
        begun = time.monotonic()
        try:
            function()
            seen["held"] += 1
            print(f"holds  {title} ({time.monotonic() - begun:.1f} s)", flush=True)
        except Exception as e:
            print(f"FAILS  {title}: {e if isinstance(e, (Failed, Fatal)) else repr(e)}", flush=True)
            if isinstance(e, Fatal):
                sys.exit(1)
        finally:
            file.write_text(json.dumps(seen))


def verdict():
    held = json.loads((WORK / "seen.json").read_text())["held"]
    print(f"{held} of {len(CHECKS)} hold")
    sys.exit(held != len(CHECKS))
