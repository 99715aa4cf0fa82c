package dev.ordinal.agent.runtime;

/**
 * The result of one look at a mount.
 *
 * @param why empty unless it is {@link State#BROKEN}
 */
public record Finding(State state, String why) {
  /** What was found. */
  public enum State {
    /** It works, and is known to be a mount. */
    MOUNTED,
    /** It works, and is known to be a folder of a local disk. */
    PLAIN,
    /** It works. */
    READABLE,
    BROKEN,
    /** It is missing or closed to the agent, which says nothing about a file server. */
    UNKNOWN
  }

  public static Finding of(State state) {
    return new Finding(state, "");
  }

  public static Finding broken(String why) {
    return new Finding(State.BROKEN, why);
  }

  boolean is(State other) {
    return state == other;
  }
}
