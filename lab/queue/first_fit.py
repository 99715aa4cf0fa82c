"""first_fit.py MANAGER CLUSTER: the custom scheduler of `queue-place.py python`."""

import sys

from ordinal.scheduler import fill, run

run("first-fit", lambda state: fill(state, state.waiting), managers=sys.argv[1], cluster=sys.argv[2])
