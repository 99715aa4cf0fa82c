"""A property test: what the webhook charges for a pod is exactly what the real scheduler needs for it.

Each random pod is tried on a node of exactly its charge, and on nodes that lack one unit of one resource. The scheduler must
accept the first and reject the others. A pod in the midst of a resize already has a node, so there a tiny pod must find the
last unit.
"""

import json
import os
import random
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from api import CORE, WORK, Failed, do, get, make_node, pod_spec, resource, same, until
from webhook import PATIENCE, Json, pools

PODS = CORE + "/pods"
COUNT = 60
SEED = int(os.environ.get("SEED", "1"))
# In ascending order.
QUANTITIES = {
    "cpu": ["100u", "1m", "250m", "0.3", "1", "1500m", "2"],
    "memory": ["1500m", "1e3", "1Ki", "12345", "64Mi", "100M", "1.5Gi"],
    "ephemeral-storage": ["0", "1G", "512Mi"],
    "hugepages-2Mi": ["2Mi", "64Mi"],
    "example.com/gpu": ["1", "2", "1k"],
}
HUGE = {name: "1Ti" for name in QUANTITIES} | {"pods": "9"}
OVERHEAD = {"cpu": "33m", "memory": "7Mi"}
PROBE = {"cpu": 1, "memory": 1, "pods": 1}
PROBED = ("exact", "cpu", "memory", "pods")


def small(dice: random.Random) -> Json:
    return {name: dice.choice(QUANTITIES[name]) for name in ("cpu", "memory")}


def resources(dice: random.Random) -> Json:
    if dice.random() < 0.15:
        return {}
    some = {name: dice.choice(choices) for name, choices in QUANTITIES.items() if dice.random() < 0.4}
    some |= dice.choice([small(dice), {"cpu": "10m"}])
    whole = {name: amount for name, amount in some.items() if name in ("hugepages-2Mi", "example.com/gpu")}
    # Without a request, the limit counts.
    return {"limits": some} if dice.random() < 0.2 else {"requests": some, "limits": whole}


def shape(dice: random.Random, is_resized: bool) -> Json:
    def container(name: str, **more: str) -> Json:
        return {"name": name, "image": "none", "resources": {"requests": small(dice)} if is_resized else resources(dice), **more}

    spec: Json = pod_spec({}, schedulerName="scheduler-0")
    spec["containers"] = [container(f"main-{i}") for i in range(dice.randint(1, 3))]
    spec["initContainers"] = [container(f"init-{i}", **dice.choice([{}, {"restartPolicy": "Always"}])) for i in range(dice.randint(0, 4))]
    if dice.random() < 0.3:
        spec["runtimeClassName"] = "heavy"
    if not is_resized and dice.random() < 0.35:
        own = dict(dice.sample([("cpu", "20"), ("memory", "20Gi")], dice.randint(1, 2)))
        pages = dice.choice([{}, {"hugepages-2Mi": "1Gi"}])
        spec["resources"] = dice.choice([{"requests": own | pages, "limits": pages}, {"limits": own | pages}])
    return spec


def start_resize(name: str, dice: random.Random) -> None:
    """Plays the kubelet, which reports the size in force and the size that it has granted.

    All containers change a resource in the same direction. The scheduler of 1.34 counts twice what moves between containers.
    """
    ranks = {each: dice.sample(range(3), 3) for each in ("cpu", "memory")}

    def sizes() -> list[Json]:
        drawn = {each: sorted(dice.choices(QUANTITIES[each], k=3), key=QUANTITIES[each].index) for each in ranks}
        return [{each: drawn[each][ranks[each][i]] for each in ranks} for i in range(3)]

    pod = get(f"{PODS}/{name}")
    status: Json = {"phase": "Running"}
    for kind, field in ("containers", "containerStatuses"), ("initContainers", "initContainerStatuses"):
        for container in pod["spec"].get(kind, []):
            is_resizable = kind == "containers" or "restartPolicy" in container
            actual, granted, container["resources"]["requests"] = sizes() if is_resizable else [container["resources"]["requests"]] * 3
            status.setdefault(field, []).append({
                "name": container["name"], "image": "none", "imageID": "", "ready": True, "restartCount": 0,
                "resources": {"requests": actual}, "allocatedResources": granted})
    status["conditions"] = [{"type": "PodResizePending", "status": "True", "reason": dice.choice(["Deferred", "Infeasible"])}]
    do("PUT", f"{PODS}/{name}/resize", pod)
    do("PATCH", f"{PODS}/{name}/status", {"status": status})


def occupy(node: str, spec: Json) -> None:
    make_node(node, HUGE)
    do("POST", PODS, resource("on-" + node, spec=spec | {"nodeName": node}))


def for_each_shape(work: Any) -> list[Any]:
    """Every third shape is resized."""
    def run(i: int) -> Any:
        return work(i, shape(random.Random(f"{SEED} {i}"), i % 3 == 0), i % 3 == 0)

    with ThreadPoolExecutor(4) as pool:
        return list(pool.map(run, range(COUNT)))


def create() -> None:
    """Has the webhook charge each shape."""
    def charge(i: int, spec: Json, is_resized: bool) -> None:
        for node in [f"s{i}-{each}" for each in PROBED] if is_resized else [f"s{i}-sample"]:
            occupy(node, spec)
            if is_resized:
                start_resize("on-" + node, random.Random(f"{SEED} {i} resize"))

    do("POST", "/apis/node.k8s.io/v1/runtimeclasses", resource("heavy", handler="heavy", overhead={"podFixed": OVERHEAD}))
    for_each_shape(charge)


def quantities(amounts: Json) -> Json:
    return {name: f"{amount}m" if name == "cpu" else str(amount) for name, amount in amounts.items()}


def fit() -> None:
    """Gives the nodes their sizes, and creates a pod for each."""
    charged = pools()

    def offer(i: int, spec: Json, is_resized: bool) -> Json:
        exact = charged[f"s{i}-exact" if is_resized else f"s{i}-sample"]["used"]
        if is_resized:
            exact = {name: exact[name] + PROBE[name] for name in PROBE}
            spec = pod_spec({"requests": {"cpu": "1m", "memory": "1"}}, schedulerName="scheduler-0")
        fits = {}
        for lacking in ["exact", *exact]:
            node = f"s{i}-{lacking}".lower().replace("/", "-")
            size = quantities({name: amount - (name == lacking) for name, amount in exact.items()})
            if is_resized:
                do("PATCH", f"/api/v1/nodes/{node}/status", {"status": {"allocatable": size}})
            else:
                make_node(node, size)
            do("POST", PODS, resource(node, spec=spec | {"nodeSelector": {"kubernetes.io/hostname": node}}))
            fits[node] = lacking == "exact"
        return fits

    (WORK / "fits.json").write_text(json.dumps({node: fits for each in for_each_shape(offer) for node, fits in each.items()}))


def verdict() -> None:
    fits = json.loads((WORK / "fits.json").read_text())

    def decided() -> Json:
        found = {}
        for pod in get(PODS)["items"]:
            # A refusal by the webhook has another reason.
            if "nodeName" in pod["spec"] or any(c.get("reason") == "Unschedulable" for c in pod["status"].get("conditions", [])):
                found[pod["metadata"]["name"]] = "nodeName" in pod["spec"]
        same([name for name in fits if name not in found], [], "undecided pods")
        return found

    bound = until("the scheduler decides", decided, PATIENCE, pause=1)
    if wrong := [name for name in fits if bound[name] != fits[name]]:
        raise Failed(f"SEED={SEED}: the scheduler disagrees on {wrong}; the first is {json.dumps(get(f'{PODS}/{wrong[0]}')['spec'])}")
    print(f"the scheduler agrees on {COUNT} shapes: it bound {sum(fits.values())} pods, and rejected {len(fits) - sum(fits.values())}")


def shapes(step: str) -> None:
    {"create": create, "fit": fit, "verdict": verdict}[step]()
