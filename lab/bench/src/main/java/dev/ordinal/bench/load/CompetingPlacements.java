package dev.ordinal.bench.load;

import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.CompetingScheduler;
import dev.ordinal.bench.placement.Participant;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.placement.PlacementTally;
import dev.ordinal.bench.placement.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The load of schedulers or callers. It continues on the tasks that an earlier load has left.
 *
 * <p>It can pause while another system is measured. The schedulers then keep their connections,
 * their caches and their refused tasks, so even a short window shows their steady state.
 */
public final class CompetingPlacements implements RowLoad {
  private static final int ROW_BYTES = 256;
  private static final int FILLING_ROUNDS_MAX = 10_000;
  private static final int ROUND_SECONDS_MAX = 120;

  private final List<PlacementStore> stores = new ArrayList<>();
  private final PlacementTally tally = new PlacementTally();
  private final Map<String, Long> findings = new TreeMap<>();
  private final Scenario scenario;
  private final RandomRows rows = new RandomRows(1, ROW_BYTES, 1);
  private final List<Participant> schedulers;
  private final AtomicLong rounds = new AtomicLong();
  private Lanes lanes;
  private boolean isPaused;
  private long pausedNanos;

  /** Fills the cluster if it is empty, and starts a scheduler on each connection. */
  public CompetingPlacements(Supplier<PlacementStore> connect, Scenario scenario, Tuning tuning) {
    this.scenario = scenario;

    List<Binding> present;
    try (PlacementStore store = connect.get()) {
      present = store.list();
      if (present.isEmpty()) {
        present = fill(store);
      }
    }
    try {
      while (stores.size() < tuning.connections()) {
        stores.add(connect.get());
      }
      this.schedulers = join(stores, present, tuning.batch());
      this.lanes = startRounds();
    } catch (RuntimeException | Error failed) {
      disconnect();
      throw failed;
    }
  }

  private Lanes startRounds() {
    return Lanes.start(
        schedulers.stream()
            .<Lanes.Lane>map(each -> () -> each.round().thenRun(rounds::incrementAndGet))
            .toList());
  }

  /**
   * Goes on until the schedulers have had a whole number of rounds, on average. With many of them a
   * round can take seconds, and its placements come in a burst, which a fixed time might just miss.
   */
  @Override
  public void runFor(Duration time) throws InterruptedException {
    long first = rounds.get();
    Thread.sleep(time);
    int count = schedulers.size();
    long last = first + count * Math.max(1, Math.ceilDiv(rounds.get() - first, count));
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(ROUND_SECONDS_MAX);
    while (rounds.get() < last && lanes.alive() == count && System.nanoTime() < deadline) {
      Thread.sleep(2);
    }
  }

  /** Ends the rounds under way, and compares the store with the answers. */
  public void pause() {
    if (!isPaused) {
      isPaused = true;
      lanes.stop(ROUND_SECONDS_MAX);
      pausedNanos = System.nanoTime();
      if (lanes.failures().isEmpty()) {
        compareWithStore();
      }
    }
  }

  /** Continues after a pause without failures. */
  public void resume() {
    if (isPaused) {
      isPaused = false;
      stores.forEach(PlacementStore::catchUp);
      tally.paused(System.nanoTime() - pausedNanos);
      lanes = startRounds();
    }
  }

  private List<Binding> fill(PlacementStore store) {
    store.createNodes();
    Participant alone = join(List.of(store), List.of(), CompetingScheduler.BATCH_MAX).getFirst();
    for (int round = 0; round < FILLING_ROUNDS_MAX && !alone.isFull(); round++) {
      alone.round().orTimeout(ROUND_SECONDS_MAX, TimeUnit.SECONDS).join();
    }
    tally.take();
    return alone.running();
  }

  private List<Participant> join(
      List<PlacementStore> connections, List<Binding> present, int batch) {
    List<Binding> byAge = present.stream().sorted(Comparator.comparingLong(Binding::task)).toList();
    AtomicLong tasks = new AtomicLong(byAge.isEmpty() ? 0 : byAge.getLast().task());
    var run =
        new CompetingScheduler.Run(
            scenario, byAge, connections.size(), batch, tasks::incrementAndGet, rows::value, tally);
    List<Participant> joined = new ArrayList<>();
    for (PlacementStore store : connections) {
      joined.add(Participant.of(run, joined.size(), store));
    }
    return joined;
  }

  @Override
  public Interval take() {
    PlacementTally.Taken taken = tally.take();
    return new Interval(taken.latencies().getTotalCount(), taken.latencies(), taken.contention());
  }

  @Override
  public Map<String, Long> failures() {
    Map<String, Long> all = new TreeMap<>(findings);
    all.putAll(lanes.failures());
    return all;
  }

  @Override
  public void stop() {
    try {
      pause();
    } finally {
      disconnect();
    }
  }

  private void compareWithStore() {
    Set<Binding> stored = new HashSet<>(stores.getFirst().list());
    for (Participant scheduler : schedulers) {
      for (Binding binding : scheduler.running()) {
        if (!stored.remove(binding)) {
          findings.merge("the store lacks an acknowledged task", 1L, Long::sum);
        }
      }
    }
    if (!stored.isEmpty()) {
      findings.put("the store has a task that was refused or has ended", (long) stored.size());
    }
  }

  private void disconnect() {
    try (ExecutorService closing = Executors.newVirtualThreadPerTaskExecutor()) {
      stores.forEach(store -> closing.execute(store::close));
    }
  }
}
