package dev.ordinal.chaos.campaign;

import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.chaos.fault.Fault;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The plan of a run. Its text form is the arguments of {@code ./ordinal chaos} that repeat the run,
 * as far as processes and clocks allow.
 *
 * @param seed determines the operations of clients and the nodes, times and durations of faults
 * @param nodes 3 to 7
 * @param clients at least 1
 * @param seconds the time with faults; each fault is injected at least once, even if that takes
 *     longer
 * @param testbed further arguments that configure the replicas; may be empty
 */
public record Scenario(
    long seed, int nodes, int clients, int seconds, List<Fault> faults, String testbed) {
  private static final int NODES_MIN = 3;
  private static final int NODES_MAX = 7;

  public Scenario {
    faults = List.copyOf(faults);
    if (nodes < NODES_MIN || nodes > NODES_MAX) {
      throw new IllegalArgumentException(
          "nodes must be %d to %d, was %d".formatted(NODES_MIN, NODES_MAX, nodes));
    }
    if (clients < 1 || seconds < 1 || faults.isEmpty()) {
      throw new IllegalArgumentException(
          "a run needs at least 1 client, 1 second and 1 fault; it has %d, %d and %s"
              .formatted(clients, seconds, faults));
    }
  }

  /** A scenario for replicas that are normal processes. */
  public Scenario(long seed, int nodes, int clients, int seconds, List<Fault> faults) {
    this(seed, nodes, clients, seconds, faults, "");
  }

  /** Follows from the seed, so that consecutive runs alternate. */
  public Processors processors() {
    return Processors.ofSeed(seed);
  }

  @Override
  public String toString() {
    return "%s--seed %d --nodes %d --clients %d --seconds %d --faults %s"
        .formatted(
            testbed.isEmpty() ? "" : testbed + " ",
            seed,
            nodes,
            clients,
            seconds,
            faults.stream().map(Fault::name).collect(Collectors.joining(",")));
  }
}
