package dev.ordinal.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.kit.Submission;
import dev.ordinal.kit.Wish;
import dev.ordinal.manager.catalog.Shelf;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SimulatedSchedulerIT {

  @AutoClose
  private final SimulatedCluster cluster =
      SimulatedCluster.builder().shippedSchedulers(false).start();

  private final AtomicInteger calls = new AtomicInteger();

  private SimulatedScheduler schedule(Runnable pass) {
    return cluster.schedule(
        "mine",
        _ -> {
          calls.incrementAndGet();
          pass.run();
          return List.of();
        });
  }

  private int listed() {
    cluster.settle();
    return cluster.catalog().schedulers().size();
  }

  @Test
  void aSchedulerIsListedWhileItRuns() {
    SimulatedScheduler scheduler = schedule(() -> {});
    assertThat(listed()).isOne();
    scheduler.crash();
    assertThat(listed()).isZero();
    scheduler.restart();
    assertThat(listed()).isOne();
    scheduler.stop();
    assertThat(listed()).isZero();
  }

  @Test
  void itIsListedAgainAfterEachFault() {
    SimulatedScheduler scheduler = schedule(() -> {});
    Duration time = Duration.ofMinutes(10);
    for (Runnable fault :
        List.<Runnable>of(
            () -> cluster.loseLeader(time),
            () -> scheduler.freeze(time),
            () -> scheduler.cutOff(time),
            () -> scheduler.delayMirror(time),
            scheduler::expireLeases,
            () -> cluster.loseLeader(time))) {
      fault.run();
      assertThat(listed()).isOne();
    }
  }

  @Test
  void aFaultStrikesBeforeTheFirstPass() {
    schedule(() -> {}).cutOff(Duration.ofSeconds(90));
    cluster.advance(Duration.ofSeconds(89));
    assertThat(calls).hasValue(0);
    assertThat(listed()).isOne();
  }

  @Test
  void aSchedulerWhoseLoopHasDiedIsNotListed() {
    schedule(() -> {
      throw new AssertionError("broken");
    });
    assertThatThrownBy(cluster::settle).hasRootCauseMessage("broken");
    assertThat(listed()).isZero();
  }

  @Test
  void anExceptionOfAPolicyFailsTheTestUnlessItIsAllowed() {
    SimulatedScheduler scheduler =
        schedule(() -> {
          if (calls.get() <= 2) {
            throw new IllegalStateException("broken");
          }
        });
    assertThatThrownBy(cluster::settle).hasMessageContainingAll("seed 1", "mine", "broken");
    scheduler.allowExceptions();
    assertThat(listed()).isOne();
    assertThat(calls).hasValueGreaterThan(2);
  }

  @Test
  void aPolicySeesADistantDeadlineWithoutManyPolls() {
    Instant deadline = cluster.now().plus(Duration.ofDays(100));
    List<Instant> seen = new ArrayList<>();
    schedule(() -> seen.add(cluster.now()));
    cluster.advance(Duration.ofDays(150));
    assertThat(seen)
        .hasSizeLessThan(1000)
        .anySatisfy(
            time -> assertThat(time).isBetween(deadline, deadline.plus(Duration.ofDays(5))));
  }

  @Test
  void aClusterThatKeepsChangingDoesNotSettle() {
    Shelf<Integer> shelf = Shelf.user("counts", Integer.class);
    cluster
        .loop()
        .world()
        .execute(
            new Runnable() {
              @Override
              public void run() {
                cluster.store().update(draft -> draft.put(shelf, "calls", calls.incrementAndGet()));
                cluster.loop().world().schedule(Duration.ofSeconds(3), this);
              }
            });
    assertThatThrownBy(cluster::settle).hasMessageContainingAll("still changes", "counts/calls");
  }

  @Test
  void aWaitInVainNamesWhatHasNotStarted() {
    cluster.submit("mien", "forgotten", Submission.of(cluster.define("work", 1, 8)));
    cluster.schedule(
        "mine", _ -> List.of(Wish.run("a", "wrok", fitting -> fitting.stream().findFirst())));
    Duration limit = Duration.ofSeconds(10);
    String[] causes = {"default/mien/forgotten", "a of scheduler mine", "no task definition wrok"};

    assertThatThrownBy(() -> cluster.advanceUntil(_ -> false, limit))
        .hasMessageContainingAll(causes);
    assertThatThrownBy(() ->
            cluster.eventually("runs", limit, _ -> assertThat(cluster.running()).isNotEmpty()))
        .hasMessageContainingAll(causes);
  }

  @Test
  void aConditionThatStaysFalseFailsTheTest() {
    assertThatThrownBy(() -> cluster.advanceUntil(_ -> false, Duration.ofDays(1)))
        .hasMessageContaining("still false");
  }
}
