package dev.ordinal.chaos.fault;

import dev.ordinal.chaos.load.Neighbours;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Clients whose large or many transactions commit. Each such fault lasts until they are done. */
public final class GreedyNeighbours {
  private static final int TASKS = 200_000;
  private static final int LEASES = 5_000;
  private static final Duration TTL = Duration.ofSeconds(10);
  private static final int LARGE_WRITERS = 20;
  private static final int LARGE_VALUES_EACH = 3;
  private static final int CLIENTS = 20;
  private static final int FACTOR = 2;
  private static final Duration PEAK_TIME = Duration.ofSeconds(5);

  /** Longer than the clients' timeout. */
  private static final Duration OVERLOAD_TIME = Duration.ofSeconds(20);

  private GreedyNeighbours() {}

  /** What neighbours do. */
  @FunctionalInterface
  public interface Work {
    void by(Neighbours neighbours) throws InterruptedException;
  }

  static List<Fault> all() {
    return List.of(
        fault(
            "bulk-load",
            "a client sends %,d allocations at once".formatted(TASKS),
            neighbours -> neighbours.loadInBulk(TASKS)),
        fault(
            "double-rate",
            "%d clients offer twice the rate that the store sustains".formatted(CLIENTS),
            neighbours ->
                neighbours.offer(
                    CLIENTS, FACTOR * neighbours.sustainedRate(CLIENTS, PEAK_TIME), OVERLOAD_TIME)),
        fault(
            "large-values",
            "%d clients put values of the largest size".formatted(LARGE_WRITERS),
            neighbours -> neighbours.putLargestValues(LARGE_WRITERS, LARGE_VALUES_EACH)),
        fault(
            "large-deletion",
            "one transaction deletes %,d keys".formatted(Neighbours.DELETED_KEYS_MAX),
            neighbours -> {
              neighbours.putKeys(Neighbours.DELETED_KEYS_MAX);
              neighbours.deleteKeys();
            }),
        fault(
            "lease-storm",
            "a client creates %,d leases with keys at once, and lets them expire".formatted(LEASES),
            neighbours -> neighbours.abandonLeases(LEASES, TTL)));
  }

  public static Fault fault(String name, String description, Work work) {
    return Fault.greedy(name, description, scene -> start(scene, description, work));
  }

  private static Harm start(FaultScene scene, String description, Work work) {
    // The judges need the whole journal, however much the neighbours write.
    var _ = scene.operator().admin().retention().hold("judges", OrderId.NONE, Duration.ZERO);
    FutureTask<Boolean> running = new FutureTask<>(() -> run(scene, work));
    Thread.ofPlatform().name("neighbours").daemon().start(running);
    return new Harm(
        description,
        () -> {
          try {
            return running.get();
          } catch (ExecutionException e) {
            throw new IllegalStateException(
                "%s, but: %s".formatted(description, e.getMessage()), e);
          }
        });
  }

  /** Returns whether anything was committed. */
  private static boolean run(FaultScene scene, Work work) throws InterruptedException {
    try (Neighbours neighbours = new Neighbours(scene.cluster().addresses())) {
      work.by(neighbours);
      int missing = neighbours.missing();
      if (missing > 0) {
        throw new IllegalStateException(missing + " acknowledged transactions are missing");
      }
      return neighbours.receipts().count(Outcome.Committed.class) > 0;
    }
  }
}
