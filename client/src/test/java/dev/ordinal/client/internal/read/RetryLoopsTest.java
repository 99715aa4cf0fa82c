package dev.ordinal.client.internal.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.proto.store.v1.Turn;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetryLoopsTest {
  private static final Key HOT = Key.of("hot");

  private long nanos;
  private final RetryLoops loops = new RetryLoops(() -> nanos);

  @Test
  void oneConflictIsNoLoop() {
    loses(1);

    assertThat(readQueues()).isFalse();
  }

  @Test
  void threadsThatLoseTheSameRaceAreNoLoop() {
    loses(1);
    loses(1);

    assertThat(readQueues()).isFalse();
  }

  @Test
  void aSecondConflictAfterANewReadLetsOneReadQueue() {
    loses(1);
    loses(2);

    assertThat(loops.takeTurn(List.of(Internals.bytes(Key.of("other"))))).isNull();
    assertThat(readQueues()).isTrue();
    assertThat(readQueues()).isFalse();
  }

  @Test
  void aLoopKeepsQueueingWhileItCommits() {
    loses(1);
    loses(2);

    for (int round = 3; round < 6; round++) {
      assertThat(readQueues()).isTrue();
      wins(round);
    }
  }

  @Test
  void aLoopThatReadsMoreThanItWritesStopsQueueing() {
    loses(1);
    loses(2);
    assertThat(readQueues()).isTrue();
    assertThat(readQueues()).isFalse();

    wins(3);

    assertThat(readQueues()).isFalse();
  }

  @Test
  void aTurnIsLongEnoughForASlowStore() {
    loses(1);
    nanos = 50_000_000;
    loops.ended(reading(2).put(HOT, Value.of("v")).build(), conflict(3), 0);

    assertThat(loops.takeTurn(List.of(Internals.bytes(HOT))))
        .extracting(Turn::getMillis)
        .isEqualTo(200);
  }

  @Test
  void conflictsThatAreFarApartAreNoLoop() {
    loses(1);
    nanos += RetryLoops.RETRY_NANOS_MAX + 1;
    loses(2);

    assertThat(readQueues()).isFalse();
  }

  @Test
  void aWriterThatNeverReadsSavesOnlyAFewTurns() {
    IntStream.rangeClosed(1, 500).forEach(this::loses);

    assertThat(IntStream.range(0, 500).filter(read -> readQueues()))
        .hasSize(RetryLoops.TURNS_DUE_MAX);
  }

  @Test
  void aCommitThatAnElectionDelayedMakesNoLongTurn() {
    loses(1);
    loops.ended(reading(2).put(HOT, Value.of("v")).build(), conflict(3), -3_000_000_000L);

    assertThat(loops.takeTurn(List.of(Internals.bytes(HOT))))
        .extracting(Turn::getMillis)
        .isEqualTo(200);
  }

  @Test
  void aReadAfterAPauseIsNoRetry() {
    loses(1);
    loses(2);

    nanos += RetryLoops.RETRY_NANOS_MAX + 1;

    assertThat(readQueues()).isFalse();
  }

  @Test
  void aKeyThatIsOnlyReadNeverQueues() {
    for (int order = 1; order < 4; order++) {
      loops.ended(
          reading(order).put(Key.of("other"), Value.of("v")).build(), conflict(order + 1), nanos);
    }

    assertThat(readQueues()).isFalse();
  }

  private boolean readQueues() {
    return loops.takeTurn(List.of(Internals.bytes(HOT))) != null;
  }

  private void loses(long readAt) {
    loops.ended(reading(readAt).put(HOT, Value.of("v")).build(), conflict(readAt + 1), nanos);
  }

  private void wins(long readAt) {
    loops.ended(
        reading(readAt).put(HOT, Value.of("v")).build(),
        new Outcome.Committed(OrderId.of(readAt + 1), List.of(), Map.of()),
        nanos);
  }

  private static Transaction.Builder reading(long order) {
    return Transaction.reading(HistoryId.ANY, OrderId.of(order)).read(HOT);
  }

  private static Outcome conflict(long winner) {
    Refusal refusal = new Refusal(new RefusalReason.Written(HOT, OrderId.of(winner), 0), "lost");
    return new Outcome.Refused(List.of(refusal), OrderId.of(winner));
  }
}
