"""A failed attempt that the client itself has noticed."""

from typing import Any

import grpc

from ._runtime import Headers


class AttemptError(grpc.RpcError):  # type: ignore[misc]
    """It looks like an unavailable replica, so the call is repeated at another one."""

    def __init__(self, problem: str, trailers: Headers = ()) -> None:
        super().__init__(problem)
        self._problem, self._trailers = problem, trailers

    def code(self) -> Any:
        return grpc.StatusCode.UNAVAILABLE

    def details(self) -> str:
        return self._problem

    def trailing_metadata(self) -> Headers:
        return self._trailers
