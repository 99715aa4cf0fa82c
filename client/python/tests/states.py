"""Builds the states of tests."""

from typing import Any

from ordinal.scheduler import Plan, State

Json = dict[str, Any]


def instance(id: str, cpu: int = 0, gpus: int = 0, **more: object) -> Json:
    room = {"cpu": cpu, "gpus": [1000] * gpus}
    return {"id": id, "open": True, "total": room, "free": room, "usable": room, **more}


def job(id: str, cpu: int = 0, on: str = "", **more: object) -> Json:
    """`on` has a letter for the instance of each task."""
    places = [{"instance": each} for each in on]
    phase = "RUNNING" if on else "WAITING"
    return {"id": id, "name": id, "phase": phase, "tasks": len(on) or 1, "need": {"cpu": cpu}, "places": places, **more}


def state_of(instances: list[Json], jobs: list[Json]) -> State:
    state = State()
    state.apply({"instances": instances, "jobs": [{"sequence": at, **each} for at, each in enumerate(jobs)]})
    return state


def words(plan: Plan) -> list[str]:
    return [" ".join([item.action, item.job, *item.instances]) for item in plan.items]
