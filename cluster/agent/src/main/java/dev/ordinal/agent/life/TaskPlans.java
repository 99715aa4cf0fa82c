package dev.ordinal.agent.life;

import dev.ordinal.agent.life.ContainerPlan.Need;
import dev.ordinal.agent.life.ContainerPlan.Restart;
import dev.ordinal.agent.life.ContainerPlan.Until;
import dev.ordinal.manager.model.ContainerDefinition.RestartPolicy;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Reads the plans of a task's containers from a payload. */
public final class TaskPlans {
  private static final int RESTART_ATTEMPT_PERIOD_SECONDS = 300;
  private static final long MILLIS_A_SECOND = 1_000;

  private TaskPlans() {}

  public static List<ContainerPlan> of(PayloadMessage.OfTask task) {
    return task.containers().stream().map(TaskPlans::of).toList();
  }

  private static ContainerPlan of(PayloadMessage.OfContainer container) {
    List<Need> needs = new ArrayList<>();
    container
        .dependsOn()
        .forEach(on -> needs.add(new Need(on.containerName(), Until.valueOf(on.condition()))));
    container.links().forEach(link -> needs.add(new Need(link.split(":", 2)[0], Until.START)));
    container
        .volumesFrom()
        .forEach(from -> needs.add(new Need(from.sourceContainer(), Until.START)));
    return new ContainerPlan(
        container.name(),
        container.essential(),
        needs,
        Objects.requireNonNullElse(container.startTimeout(), 0) * MILLIS_A_SECOND,
        Optional.ofNullable(container.restartPolicy())
            .filter(RestartPolicy::enabled)
            .map(TaskPlans::restart));
  }

  private static Restart restart(RestartPolicy policy) {
    int seconds =
        Objects.requireNonNullElse(policy.restartAttemptPeriod(), RESTART_ATTEMPT_PERIOD_SECONDS);
    return new Restart(
        Objects.requireNonNullElse(policy.ignoredExitCodes(), List.of()),
        seconds * MILLIS_A_SECOND);
  }
}
