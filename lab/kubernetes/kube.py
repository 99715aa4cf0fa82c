"""The steps that the shell scripts leave to Python: kube.py VERB ARGUMENT..."""

import sys

import api
import checks
import large
import placement

VERBS = {
    "ready": api.ready,
    "check": checks.run_checks,
    "verdict": checks.verdict,
    "fill": large.fill,
    "intact": large.intact,
    "load": placement.load,
    "appears": placement.appears,
    "measure": placement.measure,
}

if __name__ == "__main__":
    try:
        VERBS[sys.argv[1]](*sys.argv[2:])
    except (api.Failed, api.Fatal) as e:
        sys.exit(str(e))
