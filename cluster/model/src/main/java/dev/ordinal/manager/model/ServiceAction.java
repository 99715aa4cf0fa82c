package dev.ordinal.manager.model;

import dev.ordinal.manager.model.Service.Event;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The messages of a service scheduler that programs react to. They have the wording of ECS, which
 * tools search for. Stored events have only their text, so the text also identifies the action.
 */
public enum ServiceAction {
  STEADY(Service.STEADY),
  TASKS_STOPPED("has stopped "),
  START_IMPAIRED("is unable to consistently start tasks successfully."),
  UNPLACED(
      "was unable to place a task because no container instance met all of its requirements."
          + " Reason: "),
  STUCK(
      "was unable to stop or start tasks during a deployment because of the service deployment"
          + " configuration. Update the minimumHealthyPercent or maximumPercent value and try"
          + " again."),
  PROTECTED("was unable to scale in due to (reason tasks under protection)."),
  UNREGISTERED("was unable to register ");

  private static final Pattern SERVICE = Pattern.compile("^\\(service [^)]*\\) ");

  private final String text;

  ServiceAction(String text) {
    this.text = text;
  }

  /** How its message begins, after the name of the service. */
  public String text() {
    return text;
  }

  /** The action that an event reports; empty for any other message. */
  public static Optional<ServiceAction> of(Event event) {
    String what = withoutService(event);
    return Stream.of(values()).filter(action -> what.startsWith(action.text)).findFirst();
  }

  /** The message without its leading {@code (service NAME)}. */
  public static String withoutService(Event event) {
    return SERVICE.matcher(event.message()).replaceFirst("");
  }
}
