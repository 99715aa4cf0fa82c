"""The pauses between retries."""

import random
from collections.abc import Iterator

# Retries must not disturb a program that has seeded the shared generator.
_RANDOM = random.SystemRandom()


def pauses(first: float, longest: float) -> Iterator[float]:
    """Yields seconds that grow exponentially, with jitter."""
    while True:
        yield _RANDOM.uniform(first / 2, first)
        first = min(2 * first, longest)
