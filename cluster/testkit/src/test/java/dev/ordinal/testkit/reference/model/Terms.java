package dev.ordinal.testkit.reference.model;

/**
 * What a user has asked for.
 *
 * @param deadlineSeconds 0: none, as for {@code limitSeconds}
 * @param isSlow whether its programs take a while to stop
 */
public record Terms(
    Kind kind,
    String cluster,
    String share,
    int precedence,
    int cores,
    int count,
    Form form,
    int retries,
    int deadlineSeconds,
    int limitSeconds,
    boolean isSlow) {
  /** The ways to submit work. */
  public enum Kind {
    JOB("jobs"),
    REQUEST("run-task"),
    WISH("wishes"),
    SUBMISSION("submissions"),
    SERVICE("services");

    public final String scheduler;

    Kind(String scheduler) {
      this.scheduler = scheduler;
    }
  }

  public enum Form {
    PLAIN,
    GANG,
    ARRAY
  }

  int together() {
    return form == Form.GANG ? count : 1;
  }
}
