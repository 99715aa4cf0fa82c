package dev.ordinal.services.plan;

import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitReason.NoPlace;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds why an active service waits. It looks at the whole plan and not at one copy's share of the
 * starts, so all copies of the scheduler record the same reason.
 *
 * @param tasks of the service, including stopped ones
 * @param registered the instances of the cluster, without the capacity that others have reserved
 */
public record ServiceWaits(
    Service service,
    ServiceDemand demand,
    ServicePlan plan,
    List<Task> tasks,
    Situation situation,
    List<Instance> registered) {
  /**
   * Why the next task of the primary deployment has no place; empty if it has, or none is due.
   *
   * @param taken returns what a task uses on its instance
   */
  public Optional<NoPlace> unplaced(Function<Task, Need> taken) {
    if (plan.state() == ServicePlan.State.CROWDED) {
      return rejecting(
          older()
              .filter(situation::isHome)
              .map(task ->
                  situation
                      .instance(task)
                      .without(taken.apply(task), task.group(), task.gpuIds())));
    }
    String primary = service.deployments().getFirst().id();
    return plan.starts().stream()
        .filter(starts -> starts.deployment().equals(primary))
        .findFirst()
        .flatMap(this::unplaced);
  }

  private Optional<NoPlace> unplaced(Starts starts) {
    return switch (starts) {
      case Starts.Anywhere _ -> nowhere();
      case Starts.OneOnEach(_, List<String> places) -> rejecting(among(new HashSet<>(places)));
    };
  }

  private Stream<Instance> among(Set<String> ids) {
    return registered.stream().filter(each -> ids.contains(each.id()));
  }

  private Optional<NoPlace> nowhere() {
    return registered.stream().anyMatch(this::fits)
        ? Optional.empty()
        : Optional.of(NoPlace.of(registered, demand.need(), demand.rules()));
  }

  private Optional<NoPlace> rejecting(Stream<Instance> places) {
    List<Instance> full = places.filter(each -> !fits(each)).toList();
    return full.isEmpty()
        ? Optional.empty()
        : Optional.of(NoPlace.of(full, demand.need(), demand.rules()));
  }

  private boolean fits(Instance instance) {
    return Planner.obstacle(instance, demand.need(), demand.rules()) == null;
  }

  /**
   * What keeps the service from its requested state; empty if it gets there by itself.
   *
   * @param unplaced the result of {@link #unplaced(Function)}
   * @param desired for a daemon, the number of its instances
   */
  public Optional<WaitReason> reason(Optional<NoPlace> unplaced, long desired) {
    if (unplaced.isPresent() && !mayMakeRoom(desired)) {
      return Optional.of(unplaced.get());
    } else if (service.isDaemon() && desired == 0) {
      return nowhere().map(WaitReason.class::cast);
    }
    return switch (plan.state()) {
      case STUCK -> Optional.of(new WaitReason.DeploymentLimits());
      case PROTECTED -> Optional.of(new WaitReason.Protected());
      case FAILING ->
          current().filter(situation.health()::isHealthy).count() < desired
              ? Optional.of(new WaitReason.Failing())
              : Optional.empty();
      case STEADY, CHANGING, PAUSING, CROWDED, HALTED, OVER -> Optional.empty();
    };
  }

  /** Whether an older task is stopping, or may stop once the new ones are healthy. */
  private boolean mayMakeRoom(long desired) {
    boolean isStopping =
        Stream.concat(plan.stops().stream(), tasks.stream().filter(situation::isEnding))
            .anyMatch(task -> !service.isOfNewest(task));
    Health health = situation.health();
    return isStopping
        || (older().findAny().isPresent()
            && live().count() > service.deploymentConfiguration().least(desired)
            && current().anyMatch(task -> !health.isHealthy(task) && !health.isLate(task)));
  }

  private Stream<Task> live() {
    return tasks.stream().filter(task -> !task.progress().isToStop());
  }

  private Stream<Task> current() {
    return live().filter(service::isOfNewest);
  }

  private Stream<Task> older() {
    return live().filter(task -> !service.isOfNewest(task));
  }
}
