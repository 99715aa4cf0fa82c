package dev.ordinal.services;

import dev.ordinal.manager.model.OutdatedImage;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.services.plan.Health;
import dev.ordinal.services.plan.TargetPlan.Stop;
import java.util.List;

/** The events about servers that fail their checks, and images that could not be pulled. */
final class ServiceWarnings {
  /** Tasks often fail together, and a service keeps only its latest events. */
  private static final int TOLD_MAX = 3;

  private ServiceWarnings() {}

  /** In the wording of ECS. */
  static List<Notice> ofServers(List<Stop> stops) {
    return stops.stream()
        .filter(stop -> stop.reason().equals(Health.FAILED_BALANCER_CHECKS))
        .map(Stop::task)
        .flatMap(task ->
            ServerChecks.failure(task).stream()
                .map(why -> "(task %s) is unhealthy due to (reason %s).".formatted(task.id(), why)))
        .limit(TOLD_MAX)
        .map(Notice::plain)
        .toList();
  }

  static Notice of(OutdatedImage image) {
    return Notice.problem(
        "outdated image",
        image.task().instanceId(),
        "(task %s) %s".formatted(image.task().id(), image.description()));
  }
}
