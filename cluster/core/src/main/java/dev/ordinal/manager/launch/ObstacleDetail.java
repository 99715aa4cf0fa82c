package dev.ordinal.manager.launch;

import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Obstacle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Says what exactly keeps a task from an instance, where the reason of ECS is only one word. */
final class ObstacleDetail {
  private ObstacleDetail() {}

  static Optional<String> of(Obstacle obstacle, Need need, InstanceState state) {
    return switch (obstacle) {
      case ATTRIBUTE -> Optional.of(attributes(need, state.forPlacement()));
      case CPU, MEMORY -> size(need, state);
      case GPU ->
          Optional.of(
              "the task needs %d for itself, the instance has %d in all"
                  .formatted(need.gpus(), state.instance().gpuIds().size()));
      case PORTS -> ports(need, state);
      case INACTIVE, AGENT, MEMBER_OF, DISTINCT_INSTANCE -> Optional.empty();
    };
  }

  private static String attributes(Need need, Instance instance) {
    List<String> missing = instance.lacks(need);
    return "the instance lacks the attribute%s %s"
        .formatted(missing.size() == 1 ? "" : "s", String.join(", ", missing));
  }

  /** Empty if the task would fit on the empty instance. */
  private static Optional<String> size(Need need, InstanceState state) {
    long cpu = state.instance().registered(Resource.CPU);
    long memory = state.instance().registered(Resource.MEMORY);
    if (need.cpu() <= cpu && need.memory() <= memory) {
      return Optional.empty();
    }
    String text =
        "the task needs %d CPU units and %d MiB, the instance has %d CPU units and %d MiB in all"
            .formatted(need.cpu(), need.memory(), cpu, memory);
    if (state.instance().has(Capabilities.CLOUD_UP)) {
      text +=
          "; start 'ordinal cloud up' with"
              + (need.cpu() > cpu ? " --instance-cpu " + need.cpu() : "")
              + (need.memory() > memory ? " --instance-memory " + need.memory() : "");
    }
    return Optional.of(text);
  }

  /** Empty if a task of the same plan has taken the port. */
  private static Optional<String> ports(Need need, InstanceState state) {
    return need.ports().stream()
        .filter(port -> state.free().takenPorts().contains(port))
        .findFirst()
        .map(port ->
            "port %d/%s is in use"
                .formatted(port.number(), port.protocol().name().toLowerCase(Locale.ROOT)));
  }
}
