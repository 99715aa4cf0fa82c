package dev.ordinal.cloud.load;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What a run of {@code cloud load} does.
 *
 * @param phases in this order
 * @param strategies the phases {@code RUN} and {@code SINGLE} have a row for each; others use the
 *     first
 * @param warmUp the unmeasured load before the first row of calls, and before a service
 */
public record LoadPlan(
    List<Phase> phases, List<Strategy> strategies, Sizes sizes, Pace pace, Duration warmUp) {
  /** The calls under way from the clients, or from all agents of one manager. */
  public static final int CONNECTIONS_MAX = 256;

  public LoadPlan {
    phases = List.copyOf(phases);
    strategies = List.copyOf(strategies);
  }

  /** A part of a run. */
  public enum Phase {
    /** All clients call RunTask. */
    RUN,
    /** One client calls RunTask. */
    SINGLE,
    /** RunTask after the store's leader was killed, and after a manager was killed. */
    KILLS,
    DESCRIBE,
    /** A service grows from no tasks. */
    SERVICE,
    /** All schedulers run, and nothing changes. */
    IDLE,
    STOP
  }

  /** The placement strategy of RunTask. */
  public enum Strategy {
    RANDOM,
    /** Over zones, then over instances. */
    SPREAD,
    /** By memory. */
    BINPACK,
    /** Spread over zones, and binpack by memory within each. */
    SPREAD_BINPACK;

    /** The field {@code placementStrategy} of a request. */
    List<Map<String, String>> field() {
      Map<String, String> zones = Map.of("type", "spread", "field", "attribute:" + LoadFleet.ZONE);
      Map<String, String> memory = Map.of("type", "binpack", "field", "memory");
      return switch (this) {
        case RANDOM -> List.of();
        case SPREAD -> List.of(zones, Map.of("type", "spread", "field", "instanceId"));
        case BINPACK -> List.of(memory);
        case SPREAD_BINPACK -> List.of(zones, memory);
      };
    }

    /** Its name on the command line. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * The size of a run.
   *
   * @param tasks are divided among the rows that call RunTask
   * @param preloaded the tasks of services that run before the first phase
   * @param service the tasks of the service in the phase {@code SERVICE}
   */
  public record Sizes(int agents, int tasks, int preloaded, int service) {}

  /**
   * How calls are made.
   *
   * @param callsASecond 0: each client calls again when it has its answer
   * @param rowMax a row makes no more calls after this time
   * @param idle how long idle schedulers are measured
   */
  public record Pace(int clients, int callsASecond, Duration rowMax, Duration idle) {
    /** The same with one client. */
    Pace single() {
      return new Pace(1, callsASecond, rowMax, idle);
    }
  }

  /** The number of rows that call RunTask. */
  int runRows() {
    return phases.stream()
        .mapToInt(phase ->
            switch (phase) {
              case RUN, SINGLE -> strategies.size();
              case KILLS -> 2;
              case DESCRIBE, SERVICE, IDLE, STOP -> 0;
            })
        .sum();
  }

  /** The tasks that fit into the cluster beside those that are measured or preloaded. */
  public long spareRoom() {
    long services = phases.stream().filter(Phase.SERVICE::equals).count();
    long wanted =
        services * sizes.service() + sizes.preloaded() + (runRows() > 0 ? sizes.tasks() : 0);
    return (long) sizes.agents() * LoadFleet.TASKS_MAX - wanted;
  }
}
