"""States, plans, and the tools of a policy."""

import random

import pytest
from states import Json, instance, job, state_of, words

from ordinal.scheduler import Action, Cause, Plan, Refusal, Space, arrange, fill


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


def test_shares_take_the_fullest_gpu_of_the_right_model() -> None:
    hosts = [instance("a", gpus=8), instance("b", gpus=2, gpuModel="T4")]
    state = state_of(hosts, [job(f"j{milli}", need=gpus(1, milli, "T4")) for milli in (600, 400, 1000, 1)])
    assert words(fill(state, state.waiting)) == ["START j600 b", "START j400 b", "START j1000 b"]


def test_a_gang_obeys_its_rules() -> None:
    hosts = [
        instance(id, 2, attributes={"rack": rack}, open=id != "c") for id, rack in zip("abcd", "1222", strict=True)
    ]
    state = state_of(hosts, [job("g", 1, tasks=2, distinctInstance=True, sameAttribute="rack"), job("h", 1, tasks=3)])
    assert words(fill(state, state.waiting)) == ["START g b d", "START h a a b"]
    space, gang = Space.free(state), state.jobs[0]
    assert [ids for ids in ("bd", "bb", "ab", "bc", "b") if space.fits(gang, list(ids))] == ["bd"]
    with pytest.raises(ValueError, match="does not fit"):
        space.take(gang, ["a", "b"])


def test_independent_tasks_of_one_job_get_distinct_instances() -> None:
    jobs = [job(f"n:{at}", on=on, name="n", distinctInstance=True) for at, on in enumerate(["a", "", ""])]
    assert arranged([instance("a"), instance("b")], *jobs) == ["START n:1 b"]


def test_without_passing_a_large_job_holds_back_the_others() -> None:
    state = state_of([instance("a", 2)], [job("one", 1), job("large", 2), job("two", 1, constrained=True)])
    assert words(fill(state, state.waiting, passing=False)) == ["START one a"]
    assert words(fill(state, state.waiting)) == ["START one a", "START two"]


def test_a_job_at_its_ceiling_holds_back_no_room() -> None:
    state = state_of([instance("a", 1)], [job("capped", 1), job("other", 1)])
    state.refusals = {"capped": Refusal("capped", Cause.CEILING, "")}
    assert "START other a" in words(fill(state, state.jobs))
    assert "START other a" in words(arrange(state, state.jobs))


def test_a_job_takes_unused_room_and_then_that_of_the_last_job() -> None:
    hosts = [instance(id, 1) for id in "abc"]
    jobs = job("x", 1), job("y", 1), job("middle", 1, "a"), job("last", 1, "b")
    assert arranged(hosts, *jobs) == ["SUSPEND last", "START x c", "START y b"]


def test_a_displaced_job_moves_unless_it_is_constrained() -> None:
    hosts = [instance("a", 2), instance("b", 1)]
    assert arranged(hosts, job("x", 2), job("y", 1, "a")) == ["START x a", "MOVE y b"]
    assert arranged(hosts, job("x", 2), job("y", 1, "a", constrained=True)) == ["SUSPEND y", "START x a"]


def test_a_job_that_needs_another_gpu_of_its_instance_is_suspended() -> None:
    halves = [job(f"h{at}", on="a", need=gpus(1, 500), places=[{"instance": "a", "gpus": [at]}]) for at in (0, 1)]
    assert arranged([instance("a", gpus=2)], job("whole", need=gpus(1)), *halves) == ["SUSPEND h1", "START whole a"]


def test_a_job_stays_on_a_closed_instance_and_an_unlisted_one_is_suspended() -> None:
    state = state_of([instance("a", open=False)], [job("x", 1, "a"), job("y", 1, "a")])
    assert words(arrange(state, state.jobs[:1])) == ["SUSPEND y"]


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


def test_a_job_takes_the_place_of_a_later_one_below_their_ceiling() -> None:
    jobs = [job("huge", 3, share="s"), job("short", 2, share="s"), job("long", 1, "a", share="s"), job("other", 1)]
    state = state_of([instance("a", 9)], jobs)
    state.apply({"limits": {"ceilings": [{"share": "s", "cpu": 2}]}})
    assert words(arrange(state, state.jobs)) == ["SUSPEND long", "START short a", "START other a"]
    assert words(fill(state, state.jobs)) == ["START other a"]


def test_a_job_within_the_minimum_run_time_is_no_victim() -> None:
    jobs = [job("x", 1), job("old", 1, "a", runningSince=0), job("young", 1, "a", runningSince=90)]
    state = state_of([instance("a", 2)], jobs)
    state.apply({"time": 100, "limits": {"minRunSeconds": 60}})
    plan = arrange(state, state.jobs)
    assert (words(plan), plan.wake_time) == (["SUSPEND old", "START x a"], 150)


def test_nothing_is_suspended_for_a_constrained_job() -> None:
    assert arranged([instance("a", 1)], job("x", 1, constrained=True), job("y", 1, "a")) == []
