package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.proto.store.v1.Turn;
import java.util.List;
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

    assertThat(loops.takeTurn(List.of(Key.of("other").bytes()))).isNull();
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

    assertThat(loops.takeTurn(List.of(HOT.bytes()))).extracting(Turn::getMillis).isEqualTo(200);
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

    assertThat(loops.takeTurn(List.of(HOT.bytes()))).extracting(Turn::getMillis).isEqualTo(200);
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
    return loops.takeTurn(List.of(HOT.bytes())) != null;
  }

  private void loses(long readAt) {
    loops.ended(reading(readAt).put(HOT, Value.of("v")).build(), conflict(readAt + 1), nanos);
  }

  private void wins(long readAt) {
    loops.ended(
        reading(readAt).put(HOT, Value.of("v")).build(),
        new Outcome.Committed(OrderId.of(readAt + 1), List.of()),
        nanos);
  }

  private static Transaction.Builder reading(long order) {
    return Transaction.reading(HistoryId.ANY, OrderId.of(order)).read(HOT);
  }

  private static Outcome conflict(long winner) {
    Refusal refusal = new Refusal(Refusal.Kind.WRITE, HOT, null, OrderId.of(winner), 0, 0, 0);
    return new Outcome.Refused(List.of(new GroupOutcome.Refused(refusal)), OrderId.of(winner));
  }
}
