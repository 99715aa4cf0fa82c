package dev.ordinal.bench.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompetingSchedulerTest {
  private final PlacementTally tally = new PlacementTally();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void tasksThatCannotFillTheClusterWaitForEndsAndFewAreSkipped(boolean storeChooses) {
    // A node has capacity for only one task, so the cluster is never more than 60 % full.
    ClusterTrace trace =
        new ClusterTrace(
            Collections.nCopies(50, new Resources(10, 10, 0)),
            Collections.nCopies(100, new Resources(6, 1, 0)));
    PlacementStore store = storeChooses ? new FirstFit(trace) : new StoreOfOneScheduler();
    Participant scheduler = participant(trace, List.of(), 8, store);

    for (int round = 0; round < 2_000; round++) {
      scheduler.round().join();
    }

    PlacementTally.Taken taken = tally.take();
    assertThat(taken.latencies().getTotalCount()).isGreaterThan(5_000);
    assertThat(taken.contention().skipped()).isLessThan(PlacementTally.Contention.SKIPPED_MAX);
    assertThat(taken.contention().refused() > 0).isEqualTo(storeChooses);
  }

  @Test
  void aNewSchedulerSkipsAFirstTaskThatFitsNowhere() {
    Resources node = new Resources(10, 10, 0);
    List<Resources> requests = new ArrayList<>(Collections.nCopies(100, new Resources(1, 1, 0)));
    requests.set(11, node);
    ClusterTrace trace = new ClusterTrace(List.of(node, node), requests);
    List<Binding> present =
        IntStream.rangeClosed(1, 10).mapToObj(task -> new Binding(task % 2, task)).toList();

    participant(trace, present, 1, new StoreOfOneScheduler()).round().join();

    PlacementTally.Taken taken = tally.take();
    assertThat(taken.contention().skipped()).isEqualTo(0.5);
    assertThat(taken.latencies().getTotalCount()).isOne();
  }

  private Participant participant(
      ClusterTrace trace, List<Binding> present, int batch, PlacementStore store) {
    AtomicLong tasks = new AtomicLong(present.size());
    var run =
        new CompetingScheduler.Run(
            new Scenario(trace, false),
            present,
            1,
            batch,
            tasks::incrementAndGet,
            () -> Value.of(""),
            tally);
    return Participant.of(run, 0, store);
  }

  /** A store that chooses the first node with enough capacity. */
  private record FirstFit(ClusterTrace trace, List<Binding> list) implements PlacementStore {
    FirstFit(ClusterTrace trace) {
      this(trace, new ArrayList<>());
    }

    @Override
    public boolean choosesNodes() {
      return true;
    }

    @Override
    public void createNodes() {}

    @Override
    public CompletableFuture<Answer> commit(Decision decision) {
      list.removeAll(decision.ends());
      int before = list.size();
      for (Decision.Choice choice : decision.choices()) {
        List<Resources> free = trace.freeWith(list);
        IntStream.range(0, free.size())
            .filter(node -> free.get(node).covers(trace.need(choice.task())))
            .findFirst()
            .ifPresent(node -> list.add(new Binding(node, choice.task())));
      }
      return CompletableFuture.completedFuture(
          new Answer(List.copyOf(list.subList(before, list.size())), 0));
    }

    @Override
    public void close() {}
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
