package dev.ordinal.consensus.driver;

import java.io.Serial;

/** Log and state machine of one directory do not belong together. */
public final class StateMismatch extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  /** Which of the two has lost data. */
  public enum Lost {
    /** The log has lost durable entries, and perhaps votes. This disk must not vote again. */
    LOG,
    /** The state machine is older than the log's base. */
    STATE
  }

  private final Lost lost;

  StateMismatch(Lost lost, String message) {
    super(message);
    this.lost = lost;
  }

  public Lost lost() {
    return lost;
  }
}
