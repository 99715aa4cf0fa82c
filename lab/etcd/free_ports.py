"""Prints the first of 40 consecutive ports that are free on loopback."""
import random
import socket
import sys

COUNT = 40
# Above the ports of the other tests, and below those of outgoing connections.
FIRSTS = range(28000, 32700, COUNT)

for first in random.sample(FIRSTS, len(FIRSTS)):
    try:
        for port in range(first, first + COUNT):
            socket.create_server(("127.0.0.1", port)).close()
    except OSError:
        continue
    print(first)
    break
else:
    sys.exit(f"no {COUNT} consecutive ports from {FIRSTS.start} to {FIRSTS.stop} are free; set PORT")
