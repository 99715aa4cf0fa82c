"""The fixture of the tests that need a store."""

import os
from collections.abc import Iterator

import pytest

from ordinal.store import Client, Transaction


@pytest.fixture
def client() -> Iterator[Client]:
    """A client of the store at ORDINAL_TEST_ADDRESSES, after it has deleted all keys under t/."""
    addresses = os.environ.get("ORDINAL_TEST_ADDRESSES") or pytest.skip("needs ORDINAL_TEST_ADDRESSES")
    with Client(addresses, timeout=300) as client:
        client.commit(Transaction().delete_range("t/"))
        yield client
