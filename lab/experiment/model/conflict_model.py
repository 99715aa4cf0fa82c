#!/usr/bin/env python3
"""Small discrete-event model of N optimistic schedulers over one shared cell state.

Purpose: an independent expectation for the SHAPE of conflict-fraction curves (not a
re-run of anybody's published experiment). Standard library only, seeded.

Model
  M equal nodes of C cpu. A fraction `base` of the cpu is taken by tasks that never end.
  N schedulers; jobs arrive Poisson to each at rate load / t_decision (so the busyness
  without conflicts is `load`); tasks per job geometric with mean `tasks`; every task wants
  1 cpu and lives an exponential time whose mean makes moving tasks hold `share` of the cpu.
  A scheduler: takes the head of its queue, snapshots, thinks t_job + t_task * tasks,
  chooses nodes on the snapshot, commits. Unplaced tasks go to the back of its own queue.
Detection
  journal  : any commit by anyone since the snapshot  -> whole transaction refused
  node     : the node's version changed since the snapshot (departures do not bump it)
  resource : the node no longer has the cpu
Commit    gang : one refused claim refuses all;   incr : only the refused claims are dropped
Choice    random : uniform among fitting nodes;   pack : lowest-numbered fitting node;
          k2..k64 : fullest fitting node of k random probes;
          f2..f64 : fullest of k random nodes that fit, as Ordinal chooses with fullest-of-8;
          best    : fullest node that fits
Output: one JSON line; conflict_fraction = refused or partly refused tx / fully accepted tx.
"""
import argparse, heapq, json, math, random


def run(N, M, C, base, share, load, tasks, tj, tt, detect, commit, choice, njobs, seed):
    rng = random.Random(seed)
    free = [C] * M
    for _ in range(int(base * M * C)):
        while True:
            i = rng.randrange(M)
            if free[i]:
                free[i] -= 1
                break
    ver, journal = [0] * M, 0
    td = tj + tt * tasks
    rate = N * load / td
    dur = share * M * C / (rate * tasks)
    warm = int(njobs * 0.2)
    ev, seq = [], 0
    q = [[] for _ in range(N)]
    busy = [False] * N
    st = dict(ok=0, bad=0, tok=0, tbad=0, nofit=0, useful=0.0, wasted=0.0, done=0, gave_up=0)
    waits = []
    t, born, measuring, t_on = 0.0, 0, False, 0.0
    k = int(choice[1:]) if choice[0] in "kf" else 0

    def push(at, kind, x):
        nonlocal seq
        seq += 1
        heapq.heappush(ev, (at, seq, kind, x))

    def start(s):
        if busy[s] or not q[s]:
            return
        busy[s] = True
        job = q[s].pop(0)
        if job[2] == 0 and measuring:
            waits.append(t - job[1])
        push(t + tj + tt * job[0], 1, (s, job, free[:], ver[:] if detect == "node" else None, journal))

    def pick(loc, n):
        out, misses, ptr = [], 0, 0
        fullest = sorted((i for i in range(M) if loc[i]), key=lambda i: loc[i]) if choice == "best" else []
        for _ in range(n):
            if choice == "pack":
                while ptr < M and not loc[ptr]:
                    ptr += 1
                i = ptr if ptr < M else -1
            elif choice == "best":          # a node that was chosen stays the fullest until it is full
                while ptr < len(fullest) and not loc[fullest[ptr]]:
                    ptr += 1
                i = fullest[ptr] if ptr < len(fullest) else -1
            elif k:
                if choice[0] == "f":
                    fitting = [j for j in range(M) if loc[j]]
                    c = rng.sample(fitting, k) if k < len(fitting) else fitting
                else:
                    c = [j for j in (rng.randrange(M) for _ in range(k)) if loc[j]]
                i = min(c, key=lambda j: (loc[j], j)) if c else -1
            else:
                i = -1
                for _try in range(200):
                    j = rng.randrange(M)
                    if loc[j]:
                        i = j
                        break
            if i < 0:
                misses += 1
                continue
            loc[i] -= 1
            out.append(i)
        return out, misses

    push(rng.expovariate(rate), 0, None)
    while ev:
        t, _, kind, x = heapq.heappop(ev)
        if kind == 0:
            born += 1
            if born == warm:
                measuring, t_on = True, t
                for key in st:
                    st[key] = 0
            n = 1 + int(math.log(1 - rng.random()) / math.log(1 - 1 / tasks)) if tasks > 1 else 1
            s = rng.randrange(N)
            q[s].append([n, t, 0])
            start(s)
            if born < njobs:
                push(t + rng.expovariate(rate), 0, None)
            else:
                break                       # measure only the loaded period
        elif kind == 2:
            free[x] += 1
        else:
            s, job, loc, vs, jr = x
            busy[s] = False
            n0 = job[0]
            cost = tj + tt * n0
            job[2] += 1
            got, miss = pick(loc, n0)
            st["nofit"] += miss
            bad = 0
            if detect == "journal":
                good, bad = ([], len(got)) if journal != jr else (got, 0)
            else:
                good, seen = [], set()
                room = {}
                for i in got:
                    if detect == "node":
                        fine = ver[i] == vs[i]
                    else:
                        r = room.get(i, free[i])
                        fine = r > 0
                        room[i] = r - 1 if fine else r
                    if fine:
                        good.append(i)
                    else:
                        bad += 1
                if bad and commit == "gang":
                    bad, good = len(got), []
            if commit == "gang" and miss:
                good, got, bad = [], [], 0  # a gang that does not fit whole submits nothing
            for i in good:
                free[i] -= 1
                ver[i] += 1
                push(t + rng.expovariate(1 / dur), 2, i)
            if good:
                journal += 1
            job[0] -= len(good)
            st["tok"] += len(good); st["tbad"] += bad
            if bad:
                st["bad"] += 1
                st["wasted"] += cost * (bad / max(1, len(got)))
                st["useful"] += cost * (1 - bad / max(1, len(got)))
            elif got:
                st["ok"] += 1
                st["useful"] += cost
            else:
                st["wasted"] += cost
            if job[0] == 0:
                st["done"] += 1
            elif job[2] < 1000:
                q[s].append(job)
            else:
                st["gave_up"] += 1
            start(s)
    span = max(1e-9, t - t_on)
    waits.sort()
    w = lambda f: round(waits[min(len(waits) - 1, int(f * len(waits)))], 3) if waits else None
    return {"N": N, "M": M, "detect": detect, "commit": commit, "choice": choice, "load": load,
            "conflict_fraction": round(st["bad"] / st["ok"], 4) if st["ok"] else None,
            "task_conflicts": round(st["tbad"] / max(1, st["tok"]), 4),
            "busyness": round((st["useful"] + st["wasted"]) / span / N, 3),
            "wasted_share": round(st["wasted"] / max(1e-9, st["useful"] + st["wasted"]), 4),
            "placed_per_s": round(st["tok"] / span, 1), "offered_per_s": round(rate * tasks, 1),
            "wait_p50": w(.5), "wait_p99": w(.99), "backlog": sum(len(x) for x in q), "gave_up": st["gave_up"],
            "fill": round(1 - sum(free) / (M * C), 3)}


def main():
    p = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    p.add_argument("-N", type=int, nargs="+", default=[1, 2, 4, 8, 16, 32])
    p.add_argument("-M", type=int, default=1000); p.add_argument("-C", type=int, default=16)
    p.add_argument("--base", type=float, default=.6); p.add_argument("--share", type=float, default=.2)
    p.add_argument("--load", type=float, default=.5); p.add_argument("--tasks", type=float, default=10)
    p.add_argument("--tj", type=float, default=.1); p.add_argument("--tt", type=float, default=.005)
    p.add_argument("--detect", nargs="+", default=["journal", "node", "resource"])
    p.add_argument("--commit", nargs="+", default=["gang", "incr"])
    p.add_argument("--choice", nargs="+", default=["random"])
    p.add_argument("--jobs", type=int, default=4000); p.add_argument("--seed", type=int, default=1)
    a = p.parse_args()
    for ch in a.choice:
        for d in a.detect:
            for c in (a.commit if d != "journal" else ["gang"]):
                for n in a.N:
                    print(json.dumps(run(n, a.M, a.C, a.base, a.share, a.load, a.tasks, a.tj, a.tt, d, c, ch, a.jobs, a.seed)), flush=True)


if __name__ == "__main__":
    main()
