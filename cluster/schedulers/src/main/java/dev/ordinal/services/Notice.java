package dev.ordinal.services;

import dev.ordinal.manager.model.EventSubject;
import dev.ordinal.manager.model.ServiceAction;
import dev.ordinal.manager.waiting.EcsWords;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;

/**
 * An event that is not stored yet.
 *
 * @param text its message after the name of the service
 */
record Notice(EventSubject subject, String text) {
  /** Begins with the wording of ECS for the action. */
  static Notice of(ServiceAction action, String rest) {
    return new Notice(EventSubject.of(action), action.text() + rest);
  }

  static Notice plain(String text) {
    return of(ServiceAction.OTHER, text);
  }

  /** A problem for which ECS has no action. Notices with the same reason repeat each other. */
  static Notice problem(String reason, String instance, String text) {
    return new Notice(new EventSubject(ServiceAction.OTHER, reason, instance), text);
  }

  /** The wording of ECS, and then that of {@code cluster why}. */
  static Notice waiting(ServiceAction action, WaitReason reason) {
    return of(action, " " + WaitWords.line(reason));
  }

  /** The same for a task that has no place. */
  static Notice unplaced(WaitReason.NoPlace none) {
    WaitReason.NoPlace.Closest closest = none.closest();
    ServiceAction action = ServiceAction.UNPLACED;
    return closest == null
        ? new Notice(
            new EventSubject(action, EcsWords.NO_INSTANCES, null),
            action.text() + EcsWords.NO_INSTANCES)
        : new Notice(
            new EventSubject(action, EcsWords.eventReason(closest.obstacle()), closest.instance()),
            action.text() + EcsWords.sentence(closest) + " " + WaitWords.line(none));
  }

  /** For a task that a ceiling refuses, or that lacks its storage. */
  static Notice refused(WaitReason reason) {
    String why = WaitWords.line(reason);
    return new Notice(
        new EventSubject(ServiceAction.OTHER, why, null), "cannot start a task. " + why);
  }

  Notice withRemark(String remark) {
    return new Notice(subject, "%s (%s)".formatted(text, remark));
  }
}
