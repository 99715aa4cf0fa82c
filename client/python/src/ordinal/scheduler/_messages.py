"""The messages of scheduler.proto, which describes each field, and their JSON form."""

import math
from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from typing import Any, NamedTuple

Json = dict[str, Any]


class Phase(StrEnum):
    """Where a job is in its life."""

    WAITING = "WAITING"
    STARTING = "STARTING"
    RUNNING = "RUNNING"
    STOPPING = "STOPPING"


class Action(StrEnum):
    """What an item does with its job."""

    START = "START"
    SUSPEND = "SUSPEND"
    MOVE = "MOVE"
    WAIT = "WAIT"


class Cause(StrEnum):
    """Why an item is refused. UNSPECIFIED stands for the causes of later releases."""

    UNSPECIFIED = "CAUSE_UNSPECIFIED"
    STALE = "STALE"
    INVALID = "INVALID"
    NO_ROOM = "NO_ROOM"
    BEHIND = "BEHIND"
    CEILING = "CEILING"
    PROTECTED = "PROTECTED"
    PAUSED = "PAUSED"
    LIMIT = "LIMIT"
    CONFLICT = "CONFLICT"


class Need(NamedTuple):
    """What one task takes: CPU units, MiB, and `gpu_milli` thousandths of each of `gpus` GPUs."""

    cpu: int
    memory: int
    gpus: int
    gpu_milli: int
    gpu_models: tuple[str, ...]


class Room(NamedTuple):
    """Resources on one instance: CPU units, MiB, and the thousandths of each GPU."""

    cpu: int
    memory: int
    gpus: tuple[int, ...]

    def holds(self, need: Need) -> bool:
        """Returns whether it is enough for one task."""
        return (
            need.cpu <= self.cpu
            and need.memory <= self.memory
            and need.gpus <= len(self.gpus)
            and (not need.gpus or sorted(self.gpus)[-need.gpus] >= need.gpu_milli)
        )

    def without(self, need: Need, gpus: tuple[int, ...] | None = None) -> "Room":
        """Returns what a task leaves. It gets the GPUs at these positions, or else the fullest that fit it."""
        left = list(self.gpus)
        if gpus is None:
            enough = sorted((milli, at) for at, milli in enumerate(left) if milli >= need.gpu_milli)
            gpus = tuple(at for _, at in enough[: need.gpus])
        for at in gpus:
            left[at] -= need.gpu_milli
        return Room(self.cpu - need.cpu, self.memory - need.memory, tuple(left))


class Place(NamedTuple):
    """The ID of a task's instance, and the positions of its GPUs."""

    instance: str
    gpus: tuple[int, ...]


@dataclass(frozen=True, slots=True)
class Instance:
    """A container instance. `usable` is what would be free without this scheduler's jobs."""

    id: str
    open: bool
    total: Room
    free: Room
    usable: Room
    gpu_model: str
    attributes: Mapping[str, str]

    def __hash__(self) -> int:
        return hash(self.id)


@dataclass(frozen=True, slots=True)
class Job:
    """Tasks that start together: a gang, or one task of any other job. Times are seconds since 1970."""

    id: str
    name: str
    index: int
    phase: Phase
    tasks: int
    need: Need
    places: tuple[Place, ...]
    share: str
    precedence: int
    priority: int
    tags: Mapping[str, str]
    submitted_at: float
    sequence: int
    starts: int
    attained_seconds: float
    running_since: float | None
    time_limit_seconds: float | None
    deadline: float | None
    distinct_instance: bool
    same_attribute: str
    constrained: bool
    claimed: bool = False
    reserved_instances: tuple[str, ...] = ()

    def __hash__(self) -> int:
        return hash(self.id)

    @property
    def is_placed(self) -> bool:
        """Whether it runs or has reserved capacity. A plan can suspend or move such a job, and start any other."""
        return self.phase in (Phase.RUNNING, Phase.STARTING)

    def number(self, tag: str, default: float) -> float:
        """Returns a tag as a number. Users write tags, so one that is missing or no finite number gives `default`."""
        try:
            value = float(self.tags.get(tag, default))
        except ValueError:
            return default
        return value if math.isfinite(value) else default


class Use(NamedTuple):
    """What the `measured` tasks of a job or instance really use: CPU units, MiB, and GPUs where that is known."""

    id: str
    measured: int
    unmeasured: int
    cpu: int
    memory: int
    gpu_milli: int | None
    gpu_memory: int | None


class Item(NamedTuple):
    """One decision of a plan."""

    job: str
    action: Action
    instances: tuple[str, ...] = ()
    reason: str = ""


class Refusal(NamedTuple):
    """An item that has not committed."""

    job: str
    cause: Cause
    message: str


def read_instance(json: Json) -> Instance:
    return Instance(
        id=json["id"],
        open=json.get("open", False),
        total=_read_room(json.get("total", {})),
        free=_read_room(json.get("free", {})),
        usable=_read_room(json.get("usable", {})),
        gpu_model=json.get("gpuModel", ""),
        attributes=json.get("attributes", {}),
    )


def _read_room(json: Json) -> Room:
    return Room(json.get("cpu", 0), json.get("memory", 0), tuple(json.get("gpus", ())))


def _read_need(json: Json) -> Need:
    models = tuple(json.get("gpuModels", ()))
    return Need(json.get("cpu", 0), json.get("memory", 0), json.get("gpus", 0), json.get("gpuMilli", 0), models)


def read_job(json: Json) -> Job:
    return Job(
        id=json["id"],
        name=json.get("name", ""),
        index=json.get("index", 0),
        phase=Phase(json["phase"]),
        tasks=json.get("tasks", 0),
        need=_read_need(json.get("need", {})),
        places=tuple(Place(each.get("instance", ""), tuple(each.get("gpus", ()))) for each in json.get("places", ())),
        share=json.get("share", ""),
        precedence=json.get("precedence", 0),
        priority=json.get("priority", 0),
        tags=json.get("tags", {}),
        submitted_at=json.get("submittedAt", 0.0),
        sequence=json.get("sequence", 0),
        starts=json.get("starts", 0),
        attained_seconds=json.get("attainedSeconds", 0.0),
        running_since=json.get("runningSince"),
        time_limit_seconds=json.get("timeLimitSeconds"),
        deadline=json.get("deadline"),
        distinct_instance=json.get("distinctInstance", False),
        same_attribute=json.get("sameAttribute", ""),
        constrained=json.get("constrained", False),
        claimed=json.get("claimed", False),
        reserved_instances=tuple(json.get("reservedInstances", ())),
    )


def read_use(json: Json) -> Use:
    return Use(
        id=json["id"],
        measured=json.get("measured", 0),
        unmeasured=json.get("unmeasured", 0),
        cpu=json.get("cpu", 0),
        memory=json.get("memory", 0),
        gpu_milli=json.get("gpuMilli"),
        gpu_memory=json.get("gpuMemory"),
    )


def read_refusal(json: Json) -> Refusal:
    cause = Cause.__members__.get(json.get("cause", ""), Cause.UNSPECIFIED)
    return Refusal(json["job"], cause, json.get("message", ""))


def write_item(item: Item) -> Json:
    return {name: value for name, value in item._asdict().items() if value}
