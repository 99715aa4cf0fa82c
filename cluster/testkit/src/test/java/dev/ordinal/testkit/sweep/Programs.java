package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.machine.ContainerEvent;
import dev.ordinal.testkit.machine.SimulatedContainer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Knows what the programs of an {@link AttemptRun} have really done, whatever the store says. It
 * checks that no two attempts of a task run at the same time.
 */
final class Programs {
  /** Names the work of a task that belongs to no job. */
  static final String VARIABLE = "WORK";

  private final Map<String, SimulatedContainer> running = new HashMap<>();
  private final Set<SimulatedContainer> signaled = new HashSet<>();
  private final Multiset<String> finished = HashMultiset.create();
  private final List<String> overlaps = new ArrayList<>();

  Programs(SimulatedCluster cluster) {
    cluster.onContainer(this::observe);
    cluster.always("ONE ATTEMPT", _ -> assertThat(overlaps).isEmpty());
  }

  /** Returns how often this task of a job, or this other work, has run to its own end with 0. */
  int finished(String name, int number) {
    return finished.count(name + "/" + number);
  }

  private void observe(ContainerEvent event) {
    SimulatedContainer container = event.container();
    Map<String, String> variables = container.definition().environment();
    String task =
        variables.getOrDefault("ORDINAL_JOB", variables.get(VARIABLE))
            + "/"
            + variables.getOrDefault("ORDINAL_TASK", "0");
    switch (event.kind()) {
      case STARTED ->
          Optional.ofNullable(running.put(task, container))
              .ifPresent(other ->
                  overlaps.add("%s runs as %s and as %s".formatted(task, other, container)));
      case SIGNALED -> signaled.add(container);
      case EXITED -> {
        running.remove(task, container);
        if (!signaled.contains(container) && container.exitCode().equals(Optional.of(0))) {
          finished.add(task);
        }
      }
    }
  }
}
