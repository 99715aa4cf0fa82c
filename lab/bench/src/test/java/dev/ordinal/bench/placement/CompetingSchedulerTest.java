package dev.ordinal.bench.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Value;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CompetingSchedulerTest {
  @Test
  void tasksThatCannotFillTheClusterWaitForEndsAndFewAreSkipped() {
    // A node has capacity for only one task, so the cluster is never more than 60 % full.
    ClusterTrace trace =
        new ClusterTrace(
            Collections.nCopies(50, new Resources(10, 10, 0)),
            Collections.nCopies(100, new Resources(6, 1, 0)));
    PlacementTally tally = new PlacementTally();
    AtomicLong tasks = new AtomicLong();
    var run =
        new CompetingScheduler.Run(
            new Scenario(trace, false),
            List.of(),
            1,
            8,
            tasks::incrementAndGet,
            () -> Value.of(""),
            tally);
    PlacementStore store = new StoreOfOneScheduler();
    CompetingScheduler scheduler = new CompetingScheduler(run, 0, store);
    store.follow(scheduler);

    for (int round = 0; round < 200; round++) {
      scheduler.round().join();
    }

    PlacementTally.Taken taken = tally.take();
    assertThat(taken.latencies().getTotalCount()).isGreaterThan(500);
    assertThat(taken.contention().skipped()).isLessThan(PlacementTally.Contention.SKIPPED_MAX);
    assertThat(taken.contention().refused()).isZero();
  }

  /** Without a competitor there are no conflicts, and the scheduler's cache is the only state. */
  private static final class StoreOfOneScheduler implements PlacementStore {
    private @Nullable Listener cache;

    @Override
    public void createNodes() {}

    @Override
    public List<Binding> list() {
      return List.of();
    }

    @Override
    public void follow(Listener listener) {
      cache = listener;
    }

    @Override
    public CompletableFuture<Answer> commit(Decision decision) {
      List<Binding> placed = decision.choices().stream().map(each -> each.binding(0)).toList();
      Objects.requireNonNull(cache).committed(0, decision.ends(), placed);
      return CompletableFuture.completedFuture(new Answer(placed, 0));
    }

    @Override
    public void close() {}
  }
}
