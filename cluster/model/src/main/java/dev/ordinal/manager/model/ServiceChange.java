package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one transaction did to a service.
 *
 * @param before null: the transaction created the service
 */
@Internal
public record ServiceChange(@Nullable ManagedService before, ManagedService after) {
  /** A service that was deleted and created again is a new one. */
  public ServiceChange {
    if (before != null && !before.service().createdAt().equals(after.service().createdAt())) {
      before = null;
    }
  }

  /** A deployment that has entered a state. */
  public record Transition(String deployment, RolloutStatus status, Moment at) {}

  /** The deployments that began, completed or failed. A failure precedes its rollback. */
  public List<Transition> transitions() {
    Moment at = after.latest().outcome().updatedAt();
    return inPlay(after).stream()
        .map(id -> new Transition(id, RolloutStatus.of(after, id), at))
        .filter(this::isNew)
        .toList();
  }

  private boolean isNew(Transition transition) {
    String id = transition.deployment();
    return before == null
        || !before.latest().id().equals(after.latest().id())
        || !inPlay(before).contains(id)
        || RolloutStatus.of(before, id).rolloutState() != transition.status().rolloutState();
  }

  /** The latest deployment, and the one that it rolls back to. */
  private static List<String> inPlay(ManagedService service) {
    ServiceDeployment latest = service.latest();
    ServiceDeployment.Rollback rollback = latest.outcome().rollback();
    return rollback == null ? List.of(latest.id()) : List.of(latest.id(), rollback.revision());
  }

  /** The events that were added, the oldest first. */
  public List<Service.Event> newEvents() {
    List<String> known =
        before == null
            ? List.of()
            : before.service().events().stream().map(Service.Event::id).toList();
    return after.service().events().stream()
        .takeWhile(event -> !known.contains(event.id()))
        .toList()
        .reversed();
  }
}
