"""States, plans, and the tools of a policy."""

import json
import random
from pathlib import Path

import pytest
from states import Json, instance, job, state_of, words

from ordinal.scheduler import Action, Plan, Space, State, arrange, fill
from ordinal.scheduler._messages import read_refusal
from ordinal.scheduler._plan import write_plan

# PlanningCasesTest runs them in Java.
CASES = json.loads(Path(__file__).with_name("planning.json").read_text())


def gpus(count: int, milli: int = 1000, *models: str) -> Json:
    return {"gpus": count, "gpuMilli": milli, "gpuModels": models}


def arranged(instances: list[Json], *jobs: Json) -> list[str]:
    state = state_of(instances, list(jobs))
    return words(arrange(state, state.jobs))


def test_changes_keep_the_jobs_in_the_order_of_arrival() -> None:
    state = state_of([instance("a")], [job("z"), job("y"), job("x")])
    old = job("old", phase="STOPPING", submittedAt=-1)
    started = job("y", on="a", sequence=1, attainedSeconds=5, runningSince=90)
    state.apply({"time": 100, "jobs": [started, old], "removedJobs": ["z", "unknown"], "removedInstances": ["a"]})
    assert [each.id for each in state.jobs] == ["old", "y", "x"]
    assert [each.id for each in state.waiting] == ["old", "x"]
    assert [state.attained(each) for each in state.running] == [15]
    assert not state.instances
    state.apply({"snapshot": True})
    assert state.jobs == state.waiting == state.running == []


@pytest.mark.parametrize(("text", "number"), [("1.5", 1.5), ("soon", 7), ("nan", 7), ("inf", 7)])
def test_a_bad_tag_gives_the_default(text: str, number: float) -> None:
    assert state_of([], [job("j", tags={"t": text})]).jobs[0].number("t", 7) == number


def test_a_plan_has_one_item_for_a_job_and_the_earliest_time() -> None:
    [only] = state_of([], [job("j")]).jobs
    plan = Plan().start(only, "host").wake_at(5).wake_at(3).wake_at(4)
    assert (words(plan), plan.wake_time) == (["START j host"], 3)
    with pytest.raises(ValueError, match="has START for the job 'j'"):
        plan.suspend(only)


def test_a_gang_obeys_its_rules() -> None:
    hosts = [
        instance(id, 2, attributes={"rack": rack}, open=id != "c") for id, rack in zip("abcd", "1222", strict=True)
    ]
    state = state_of(hosts, [job("g", 1, tasks=2, distinctInstance=True, sameAttribute="rack"), job("h", 1, tasks=3)])
    space, gang = Space.free(state), state.jobs[0]
    assert [ids for ids in ("bd", "bb", "ab", "bc", "b") if space.fits(gang, list(ids))] == ["bd"]
    with pytest.raises(ValueError, match="does not fit"):
        space.take(gang, ["a", "b"])


def test_on_one_machine_each_job_runs_if_it_still_fits_and_none_moves() -> None:
    for seed in range(300):
        chance = random.Random(seed)
        idle, jobs, expected, left = chance.sample(range(12), 12), [], set(), 12
        for id in "ABCDEFGH":
            size = chance.choice([1, 2, 4, 8])
            jobs.append(job(id, need=gpus(size)))
            if runs := size <= len(idle) and chance.random() < 0.4:
                jobs[-1] |= {
                    "phase": "RUNNING",
                    "places": [{"instance": "a", "gpus": [idle.pop() for _ in range(size)]}],
                }
            if (fits := size <= left) != runs:
                expected.add(f"START {id} a" if fits else f"SUSPEND {id}")
            left -= size * fits
        assert set(arranged([instance("a", gpus=12)], *jobs)) == expected, f"seed {seed}"


def test_random_orders_of_gangs_with_shares_never_overbook() -> None:
    for seed in range(40):
        chance = random.Random(seed)
        needs = [gpus(1, chance.choice([300, 500, 700, 1000])) | {"cpu": chance.randint(0, 3)} for _ in range(12)]
        jobs = {str(at): job(str(at), need=need, tasks=chance.randint(1, 3)) for at, need in enumerate(needs)}
        for _ in range(8):
            state = state_of([instance(id, 8, 3) for id in "abc"], chance.sample(list(jobs.values()), len(jobs)))
            plan = arrange(state, state.jobs)
            rooms = {each.id: each.usable for each in state.instances}
            for staying in (each for each in state.running if each not in plan):
                for place in staying.places:
                    rooms[place.instance] = rooms[place.instance].without(staying.need, place.gpus)
            for item in plan.items:
                jobs[item.job] |= {"phase": "WAITING" if item.action is Action.SUSPEND else "RUNNING", "places": []}
                need = next(each.need for each in state.jobs if each.id == item.job)
                for id in item.instances:
                    assert rooms[id].holds(need), f"seed {seed}"
                    before, rooms[id] = rooms[id], rooms[id].without(need)
                    taken = [at for at in range(3) if before.gpus[at] != rooms[id].gpus[at]]
                    jobs[item.job]["places"].append({"instance": id, "gpus": taken})


def line(item: Json) -> str:
    action = "QUEUE" if item.get("queues") else item["action"]
    successor = ["for", item["successor"]] if "successor" in item else []
    return " ".join([action, item["job"], *item.get("instances", ()), *item.get("spares", ()), *successor])


@pytest.mark.parametrize("case", CASES, ids=lambda case: case["claim"])
def test_the_cases_of_both_languages(case: Json) -> None:
    state = State()
    state.apply(case["state"])
    state.refusals = {each["job"]: read_refusal(each) for each in case["state"].get("refusals", ())}
    by_id = {each.id: each for each in state.jobs}
    jobs, scores = [by_id[id] for id in case["order"]], case.get("scores")
    for call in case["calls"]:
        if call == "arrange":
            plan = arrange(state, jobs, prefer=(lambda _, host: scores[host.id]) if scores else None)
        else:
            plan = fill(state, jobs, passing=call == "fill")
        for id in case.get("thenStart", ()):
            assert by_id[id] not in plan
            plan.start(by_id[id])
        sent, _ = write_plan(plan, 1)
        wake = [f"WAKE {sent['wakeAt']:.0f}"] if "wakeAt" in sent else []
        assert [*map(line, sent["items"]), *wake] == case["plan"], call


def test_a_long_backlog_keeps_no_other_rank_or_size_from_the_queue() -> None:
    jobs = [*(job(f"j{at}", 2) for at in range(500)), job("urgent", 2, precedence=900), job("small", 1)]
    state = state_of([instance("a", 2, usable={})], jobs)
    sent, _ = write_plan(arrange(state, state.jobs), 1)
    assert [item["job"] for item in sent["items"]][9:] == ["j9", "urgent", "small"]
    assert "no room" in sent["reason"]
