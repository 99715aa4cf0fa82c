package dev.ordinal.agent.life;

import dev.ordinal.manager.model.ContainerWarnings;
import dev.ordinal.manager.model.HealthStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The verdicts on the ports of one run of a container. */
final class ServerHealth {
  private final SortedMap<Integer, ServerVerdict> byPort = new TreeMap<>();
  private boolean hasCommand;

  void take(LifeEvent.Probed event) {
    byPort.put(event.verdict().port(), event.verdict());
    hasCommand = event.hasCommand();
  }

  /** As with a command, only a failure outlasts the container. */
  void end() {
    byPort.replaceAll((port, verdict) ->
        verdict.health() == HealthStatus.UNHEALTHY
            ? verdict
            : new ServerVerdict(port, HealthStatus.UNKNOWN, null));
  }

  /** The container's health, which needs all checks to pass, also that of its command. */
  HealthStatus with(HealthStatus ofCommand) {
    List<HealthStatus> all = new ArrayList<>();
    byPort.values().forEach(verdict -> all.add(verdict.health()));
    if (hasCommand || all.isEmpty() || ofCommand == HealthStatus.UNHEALTHY) {
      all.add(ofCommand);
    }
    if (all.contains(HealthStatus.UNHEALTHY)) {
      return HealthStatus.UNHEALTHY;
    }
    return all.contains(HealthStatus.UNKNOWN) ? HealthStatus.UNKNOWN : HealthStatus.HEALTHY;
  }

  @Nullable String notes() {
    return byPort.values().stream()
        .flatMap(verdict -> Stream.ofNullable(verdict.note()))
        .reduce((first, second) -> first + ContainerWarnings.BETWEEN_CHECKS + second)
        .orElse(null);
  }
}
