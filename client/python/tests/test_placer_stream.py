"""What a placer says on its streams, against a scripted leader."""

import asyncio
import threading
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor, wait
from queue import SimpleQueue
from typing import Any

import grpc
import pytest
from scripted_store import Replica

from ordinal.store import (
    AsyncClient,
    Client,
    DeniedError,
    OutcomeUnknownError,
    Placement,
    Placer,
    StoreError,
    Task,
    UnavailableError,
    Writes,
    _silence,
)
from ordinal.store._placing import calls, link, outbox
from ordinal.store._wire import Message, message, message_type

PATIENCE = 120
HOUR = 3600


class Stream:
    """The leader's end of one stream."""

    def __init__(self, frames: Iterator[bytes]) -> None:
        self._frames = frames
        self.replies: SimpleQueue[Message | grpc.StatusCode] = SimpleQueue()
        self.opening = self.frame().opening

    def frame(self) -> Message:
        return message_type("PlaceFrame").FromString(next(self._frames))

    def calls(self, count: int) -> list[Message]:
        found: list[Message] = []
        while len(found) < count:
            found += self.frame().calls
        return found

    def reply(self, **fields: object) -> None:
        self.replies.put(message("PlaceReply", **fields))

    def answer(self, id: int, status: str) -> None:
        placements = [{"key": b"task", "pools": [b"node/a"]}] if status == "PLACED" else []
        self.reply(answers=[{"id": id, "status": status, "order": 9, "placements": placements, "text": "scripted"}])

    def fail(self, code: Any = grpc.StatusCode.UNAVAILABLE) -> None:
        self.replies.put(code)


class Leader:
    """While `refusal` is set, it ends each new stream with that code. Otherwise it sends the first reply."""

    def __init__(self) -> None:
        self.refusal: Any = None
        self._streams: SimpleQueue[Stream] = SimpleQueue()
        methods = {"Place": grpc.stream_stream_rpc_method_handler(self._place)}
        handler = grpc.method_handlers_generic_handler("ordinal.store.v1.Placer", methods)
        self.server = grpc.server(ThreadPoolExecutor(8), [handler], options=[("grpc.so_reuseport", 0)])
        self.address = f"127.0.0.1:{self.server.add_insecure_port('127.0.0.1:0')}"
        self.server.start()

    def next_stream(self) -> Stream:
        return self._streams.get(timeout=PATIENCE)

    def _place(self, frames: Iterator[bytes], context: Any) -> Iterator[bytes]:
        stream = Stream(frames)
        if self.refusal:
            context.abort(self.refusal, "scripted")
        if not context.add_callback(stream.fail):
            return
        self._streams.put(stream)
        yield b""
        while not isinstance(reply := stream.replies.get(), grpc.StatusCode):
            yield reply.SerializeToString()
        context.abort(reply, "scripted")


@pytest.fixture
def leader(monkeypatch: pytest.MonkeyPatch) -> Iterator[Leader]:
    """It sends no heartbeats, and need not answer the withdrawals of a placer that closes."""
    for module in (_silence, link):
        monkeypatch.setattr(module, "SILENCE_SECONDS", HOUR)
        monkeypatch.setattr(module, "SILENCE_SECONDS_MAX", HOUR)
    monkeypatch.setattr(_silence, "OVERDUE_SECONDS", 0.05)
    monkeypatch.setattr(link, "CLOSE_SECONDS", 0)
    leader = Leader()
    yield leader
    leader.server.stop(0).wait()


@pytest.fixture
def connected(leader: Leader) -> Iterator[Client]:
    with Client(leader.address, timeout=PATIENCE) as client:
        yield client


@pytest.fixture
def placer(connected: Client) -> Iterator[Placer]:
    with connected.placer("node/") as placer:
        yield placer


def task(**options: Any) -> Task:
    return Task("task", "", {"cpu": 1}, **options)


def test_a_new_stream_continues_the_unanswered_calls_in_order(leader: Leader, placer: Placer) -> None:
    first = leader.next_stream()
    waiting, answered, cancelled, hasty = (placer.place(task(), wait=seconds) for seconds in (HOUR, 0, HOUR, 0))
    assert [each.id for each in first.calls(4)] == [1, 2, 3, 4]
    first.reply(queued=[{"id": 1, "turn": 77}], answered_through=5)
    first.answer(2, "FULL")
    assert answered.result(PATIENCE) == Placement("FULL", "scripted") and cancelled.cancel()
    first.fail()
    second = leader.next_stream()
    assert second.opening.client == first.opening.client != 0
    assert (second.opening.answered_through, second.opening.resent_through) == (5, 4)
    frame = second.frame()
    assert [(each.id, each.turn) for each in frame.calls] == [(1, 77), (3, 0), (4, 0)]
    assert 0 < frame.calls[0].wait_millis <= HOUR * 1000 and frame.calls[2].wait_millis == 0
    assert [each.id for each in frame.withdrawals] == [3]
    second.answer(1, "PLACED")
    assert str(waiting.result(PATIENCE)) == "placed task on node/a" and not hasty.done()


def test_an_undo_is_kept_until_it_is_answered(leader: Leader, placer: Placer) -> None:
    first = leader.next_stream()
    call = placer.place(task())
    first.calls(1)
    assert call.cancel() and not first.frame().withdrawals[0].HasField("undo")
    first.answer(1, "PLACED")
    assert first.frame().withdrawals[0].undo.order == 9
    first.fail()
    second = leader.next_stream()
    frame = second.frame()
    assert (second.opening.resent_through, list(frame.calls), frame.withdrawals[0].undo.order) == (0, [], 9)
    second.answer(1, "WITHDRAWN")
    assert wait([call], PATIENCE).done and call.cancelled() and placer.pending == 0


def test_a_retry_waits_for_the_undo_and_delays_no_other_key(leader: Leader) -> None:
    def script(stream: Stream) -> None:
        assert stream.calls(1)[0].tasks[0].key == b"other"
        stream.answer(2, "FULL")
        stream.answer(1, "PLACED")
        assert not (frame := stream.frame()).calls and frame.withdrawals[0].undo.order == 9
        stream.answer(1, "WITHDRAWN")
        stream.answer(stream.calls(1)[0].id, "PLACED")

    async def main() -> None:
        async with AsyncClient(leader.address, timeout=PATIENCE) as client, client.placer("node/") as placer:
            stream = leader.next_stream()
            first = asyncio.create_task(placer.place(task()))
            await asyncio.to_thread(stream.calls, 1)
            first.cancel()
            others = asyncio.gather(placer.place(Task("other", "", {})), asyncio.to_thread(script, stream))
            assert await placer.place(task())
            await others

    asyncio.run(asyncio.wait_for(main(), PATIENCE))


@pytest.mark.parametrize("status", ["PLACED", "WITHDRAWN"])
def test_cancelling_a_call_with_writes_tells_whether_they_have_committed(
    leader: Leader, placer: Placer, status: str
) -> None:
    stream = leader.next_stream()
    call = placer.place(task(writes=Writes().delete("job")))
    stream.calls(1)
    with ThreadPoolExecutor() as threads:
        cancelled = threads.submit(call.cancel)
        stream.answer(stream.frame().withdrawals[0].id, status)
        assert cancelled.result(PATIENCE) == (status == "WITHDRAWN")
    assert call.cancelled() if status == "WITHDRAWN" else call.result(0)


def test_a_task_that_is_cancelled_beside_its_result_undoes_it(leader: Leader) -> None:
    async def main() -> None:
        async with AsyncClient(leader.address, timeout=PATIENCE) as client, client.placer("node/") as placer:
            stream = leader.next_stream()
            first = asyncio.create_task(placer.place(task()))

            async def cancel_the_first() -> None:
                await placer.place(task())
                first.cancel()

            second = asyncio.create_task(cancel_the_first())
            await asyncio.to_thread(stream.calls, 2)
            placed = {"id": 1, "status": "PLACED", "order": 9, "placements": [{"key": b"task", "pools": [b"a"]}]}
            stream.reply(answers=[{"id": 2, "status": "FULL"}, placed])
            await asyncio.wait([first, second])
            assert first.cancelled() and (await asyncio.to_thread(stream.frame)).withdrawals[0].undo.order == 9

    asyncio.run(main())


@pytest.mark.parametrize(
    ("status", "kind", "reason"),
    [
        ("INVALID", StoreError, "MALFORMED"),
        ("DENIED", DeniedError, "DENIED"),
        ("OVERLOADED", StoreError, "OVERLOADED"),
        ("UNKNOWN", OutcomeUnknownError, ""),
    ],
)
def test_other_answers_are_errors(leader: Leader, placer: Placer, status: str, kind: type, reason: str) -> None:
    stream, call = leader.next_stream(), placer.place(task())
    stream.answer(stream.calls(1)[0].id, status)
    error = call.exception(PATIENCE)
    assert isinstance(error, StoreError) and (type(error), error.reason, str(error)) == (kind, reason, "scripted")


def test_a_long_list_is_sent_once_in_each_stream(leader: Leader, placer: Placer) -> None:
    def lists(stream: Stream, count: int) -> list[tuple[int, int]]:
        machines = [each.tasks[0].needs.machines for each in stream.calls(count)]
        return [(each.number, len(each.keys)) for each in machines]

    first = leader.next_stream()
    for size in (17, 16, 17, *range(18, 82), 17):
        placer.place(task(machines=[f"node/{n}" for n in range(size)]))
    expected = [(1, 17), (0, 16), (1, 0), *((n - 16, n) for n in range(18, 81)), (1, 81), (2, 17)]
    assert lists(first, len(expected)) == expected
    first.fail()
    assert lists(leader.next_stream(), len(expected)) == expected


def test_frames_and_calls_are_bounded(leader: Leader, placer: Placer, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(outbox, "FRAME_CALLS_MAX", 2)
    monkeypatch.setattr(calls, "PENDING_MAX", 5)
    with pytest.raises(ValueError, match="give at most"):
        placer.place(Task("task", bytes(15 << 20), {}))
    with pytest.raises(ValueError, match="262145 machines and pools"):
        placer.place(task(machines=list(map(str, range(2**18 + 1)))))
    writes = Writes()
    for number in range(64):
        writes.delete(f"job/{number}")
    with pytest.raises(ValueError, match="66560 tasks, demands, guards and writes"):
        placer.place(*(Task(str(number), "", {}, writes=writes) for number in range(1024)))
    first = leader.next_stream()
    for value in (b"", b"", bytes(1 << 20), b"", b""):
        placer.place(Task("task", value, {}))
    with pytest.raises(StoreError, match="5 placements are pending"):
        placer.place(task())
    first.calls(5)
    first.fail()
    second = leader.next_stream()
    assert [len(second.frame().calls) for _ in range(3)] == [2, 1, 2]


def test_only_a_long_wait_outlives_an_outage(leader: Leader, connected: Client, placer: Placer) -> None:
    stream = leader.next_stream()
    patient, sent = placer.place(task(), wait=HOUR), placer.place(task())
    stream.calls(2)
    leader.refusal, connected._replicas.timeout = grpc.StatusCode.UNAVAILABLE, 0.01
    stream.fail()
    assert isinstance(sent.exception(PATIENCE), OutcomeUnknownError)
    assert isinstance(placer.place(task()).exception(PATIENCE), UnavailableError)
    leader.refusal = None
    stream = leader.next_stream()
    assert stream.opening.resent_through == 1
    stream.answer(stream.calls(1)[0].id, "PLACED")
    assert patient.result(PATIENCE)


def test_a_silent_stream_is_replaced(leader: Leader, placer: Placer, monkeypatch: pytest.MonkeyPatch) -> None:
    first, call = leader.next_stream(), placer.place(task(), wait=HOUR)
    first.calls(1)
    monkeypatch.setattr(_silence, "SILENCE_SECONDS_MAX", 0.1)
    first.reply()  # It lowers the limit.
    assert leader.next_stream().opening.resent_through == 1 and not call.done()


def test_a_lost_right_fails_the_calls_until_it_is_back(leader: Leader, connected: Client, placer: Placer) -> None:
    stream, call = leader.next_stream(), placer.place(task(), wait=HOUR)
    stream.calls(1)
    leader.refusal = grpc.StatusCode.PERMISSION_DENIED
    stream.fail(leader.refusal)
    assert isinstance(call.exception(PATIENCE), OutcomeUnknownError)
    assert isinstance(placer.place(task(), wait=HOUR).exception(PATIENCE), DeniedError)
    with pytest.raises(DeniedError):
        connected.placer("node/")
    leader.refusal = None
    placer.place(task())
    assert leader.next_stream().calls(1)[0].id == 3


def test_a_store_without_a_placer_must_be_upgraded() -> None:
    with Replica("") as old, Client(old.address) as client, pytest.raises(StoreError, match="upgrade the store first"):
        client.placer("node/")


def test_a_replica_without_a_placer_is_passed(leader: Leader) -> None:
    with Replica("") as old, Client([old.address, leader.address], timeout=PATIENCE) as client, client.placer("node/"):
        assert leader.next_stream().opening.prefixes == [b"node/"]


@pytest.mark.parametrize("closed", ["placer", "client"])
def test_closing_waits_for_the_answers(
    leader: Leader, connected: Client, placer: Placer, monkeypatch: pytest.MonkeyPatch, closed: str
) -> None:
    monkeypatch.setattr(link, "CLOSE_SECONDS", HOUR)
    stream = leader.next_stream()
    withdrawn, placed = placer.place(task(), wait=HOUR), placer.place(task())
    stream.calls(2)
    closing = threading.Thread(target=placer.close if closed == "placer" else connected.close)
    closing.start()
    assert [each.id for each in stream.frame().withdrawals] == [1, 2]
    stream.answer(1, "WITHDRAWN")
    stream.answer(2, "PLACED")
    closing.join()
    assert str(withdrawn.exception(0)) == f"the {closed} is closed" and placed.result(0)


def test_a_callback_may_place_cancel_and_close(leader: Leader, placer: Placer) -> None:
    stream = leader.next_stream()
    first, other = placer.place(task()), placer.place(task(writes=Writes().delete("job")))
    later: Future[Future[Placement]] = Future()

    def go_on(_: object) -> None:
        call = placer.place(task())
        assert not other.cancel()
        placer.close()
        later.set_result(call)

    first.add_done_callback(go_on)
    stream.answer(stream.calls(2)[0].id, "FULL")
    assert "the placer is closed" in str(later.result(PATIENCE).exception(PATIENCE))
