package dev.ordinal.server.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.server.testing.HeldState;
import dev.ordinal.server.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A held state stands for a long slot: entries are decided, and none is applied. */
class RenewalsTest {
  private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();
  private static final Command.KeepAlive FIRST = renewal(1);

  private final HeldState state = new HeldState();
  private TestCluster cluster;

  @BeforeEach
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 1, HeldState::applyingApart);
    cluster.stop(1);
    cluster.start(1, state);
    cluster.awaitLeader();
    submit(new Command.GrantLease(1, 2 * HOUR_MILLIS)).join();
    submit(new Command.GrantLease(2, HOUR_MILLIS)).join();
  }

  @AfterEach
  void stop() {
    state.release();
    cluster.close();
  }

  @Test
  void renewalsAreAnsweredAgainAndAgainWhileNothingIsApplied() {
    state.hold();
    assertThat(submit(FIRST).join()).isEqualTo(ended());
    assertThat(submit(new Command.KeepAlive(List.of(1L, 7L, 2L), List.of())).join())
        .isEqualTo(ended(7L));
  }

  @Test
  void aLeaseThatAnEarlierCommandRevokesIsNeverCalledAlive() {
    state.hold();
    var _ = submit(new Command.RevokeLease(2));
    assertThat(submit(new Command.KeepAlive(List.of(1L, 2L), List.of())).join())
        .isEqualTo(ended(2L));
  }

  @Test
  void aLeaseThatAnEarlierCommandGrantsIsNeverCalledEnded() {
    submit(new Command.RevokeLease(2)).join();
    state.hold();
    var _ = submit(new Command.GrantLease(2, HOUR_MILLIS));
    assertThat(outcomeOfSecondLease()).isEqualTo(ended());
  }

  /** The tick may be outdated by one of the leader's own, which the replica cannot know early. */
  @Test
  void aLeaseThatAnEarlierTickMayEndWaitsForThatTick() {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> cluster.server(1).replica().journal().timers().unsettled() == 0);
    state.hold();
    long mark = cluster.server(1).api().head().clock().mark();
    var _ = submit(new Command.Tick(mark, HOUR_MILLIS + 60_000, 0));
    Object outcome = outcomeOfSecondLease();
    boolean isAlive = cluster.server(1).replica().journal().leaseHeader(2) != null;
    assertThat(outcome).isEqualTo(isAlive ? ended() : ended(2L));
  }

  /**
   * Requires that its renewal gets no early answer, although a later one of the first lease does.
   */
  private Object outcomeOfSecondLease() {
    CompletableFuture<Object> uncertain = submit(renewal(2));
    assertThat(submit(FIRST).join()).isEqualTo(ended());
    assertThat(uncertain).isNotDone();
    state.release();
    return uncertain.join();
  }

  private CompletableFuture<Object> submit(Command command) {
    CompletableFuture<Object> result = new CompletableFuture<>();
    cluster.server(1).api().submitInternal(command, result::complete, result::complete);
    return result;
  }

  private static Command.KeepAlive renewal(long lease) {
    return new Command.KeepAlive(List.of(lease), List.of());
  }

  private static Outcome ended(Long... leases) {
    return new Outcome.KeptAlive(List.of(leases), List.of());
  }
}
