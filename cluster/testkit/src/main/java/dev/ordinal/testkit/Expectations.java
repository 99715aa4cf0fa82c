package dev.ordinal.testkit;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.testkit.judge.Agreement;
import dev.ordinal.testkit.judge.Judge;
import dev.ordinal.testkit.machine.SimulatedEngine;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the rules of a test, and those that take time to hold. */
record Expectations(SimulatedCluster cluster, Judge judge) {

  /** Longer than the timeouts of an agent, one after the other. */
  private static final Duration AGREEMENT_MAX = Duration.ofMinutes(5);

  private static final Duration LOOK = Duration.ofSeconds(1);

  /** Looks get rarer: the next one comes after this part of the time so far. */
  private static final int LOOK_DIVISOR = 10;

  void always(String rule, Consumer<Catalog> assertions) {
    cluster
        .store()
        .listen(() -> {
          try {
            assertions.accept(cluster.store().latest());
          } catch (AssertionError | RuntimeException broken) {
            judge.fail(rule, text(broken), broken);
          }
        });
  }

  void eventually(String rule, Duration limit, Consumer<Catalog> assertions) {
    Instant start = cluster.now();
    while (true) {
      Catalog seen = cluster.catalog();
      Duration waited = start.until(cluster.now());
      try {
        assertions.accept(seen);
        return;
      } catch (AssertionError unmet) {
        if (waited.compareTo(limit) >= 0) {
          throw judge.report(rule, text(unmet) + WaitReport.describe(cluster), unmet);
        }
      }
      if (waited.compareTo(AGREEMENT_MAX) < 0) {
        cluster.loop().markActive(); // Timeouts do not run while idle time is skipped.
      }
      cluster.advance(
          Collections.min(List.of(LOOK.plus(waited.dividedBy(LOOK_DIVISOR)), limit.minus(waited))));
    }
  }

  private static String text(Throwable failure) {
    return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
  }

  /** Waits for the end of all faults, then for the agents, and then for their tasks. */
  void awaitRecovery() {
    awaitEndOfFaults();
    if (cluster.managers().stream().anyMatch(Program::isRunning)) {
      awaitEndOf("CONNECTED", Agreement::ofAgent);
      awaitEndOf("AGREED", Agreement::ofTasks);
      awaitEndOf("NOTICED", Agreement::ofContainers);
    }
  }

  /** Waits only for the present differences, because a busy cluster always has new ones. */
  private void awaitEndOf(
      String rule, BiFunction<Agreement, SimulatedEngine, Stream<String>> differences) {
    Function<Catalog, Set<String>> present =
        seen ->
            cluster.instances().stream()
                .filter(SimulatedInstance::isRunning)
                .flatMap(each -> differences.apply(new Agreement(seen), each.engine()))
                .collect(Collectors.toCollection(TreeSet::new));
    Set<String> lasting = present.apply(cluster.catalog());
    // A lost answer strikes only at the next commit, so a fault can still begin.
    while (!lasting.isEmpty()) {
      awaitEndOfFaults();
      eventually(
          rule,
          AGREEMENT_MAX,
          seen -> {
            lasting.retainAll(present.apply(seen));
            if (!lasting.isEmpty() && !cluster.loop().hasFaults()) {
              throw new AssertionError(lasting.iterator().next());
            }
          });
    }
  }

  private void awaitEndOfFaults() {
    while (cluster.loop().hasFaults()) {
      cluster.advance(LOOK.plus(cluster.loop().idleTime().dividedBy(LOOK_DIVISOR)));
    }
  }
}
