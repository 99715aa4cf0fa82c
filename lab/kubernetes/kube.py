"""The steps that the shell scripts leave to Python: kube.py VERB ARGUMENT..."""

import sys

import api
import checks
import large
import placement
import webhook
import webhook_cases
import webhook_kubelets
import webhook_shapes
import webhook_stream

VERBS = {
    "ready": api.ready,
    "check": checks.run_checks,
    "verdict": checks.verdict,
    "fill": large.fill,
    "intact": large.intact,
    "load": placement.load,
    "appears": placement.appears,
    "measure": placement.measure,
    "install": webhook.install,
    "namespace": webhook.namespace,
    "register": webhook.register,
    "serving": webhook.serving,
    "balance": webhook.balance,
    "cases": webhook_cases.cases,
    "outage": webhook_cases.outage,
    "recovered": webhook_cases.recovered,
    "without-store": webhook_cases.without_store,
    "with-kubelets": webhook_kubelets.run,
    "shapes": webhook_shapes.shapes,
    "stream": webhook_stream.stream,
    "progress": webhook_stream.progress,
}

if __name__ == "__main__":
    try:
        VERBS[sys.argv[1]](*sys.argv[2:])
    except (api.Failed, api.Fatal) as e:
        sys.exit(str(e))
