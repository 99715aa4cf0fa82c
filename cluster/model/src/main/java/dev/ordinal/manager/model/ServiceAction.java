package dev.ordinal.manager.model;

/**
 * The messages of a service scheduler that programs react to. They have the wording of ECS, which
 * tools search for.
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
  UNREGISTERED("was unable to register "),
  /** Any other message. */
  OTHER("");

  private final String text;

  ServiceAction(String text) {
    this.text = text;
  }

  /** How its message begins, after the name of the service. */
  public String text() {
    return text;
  }
}
