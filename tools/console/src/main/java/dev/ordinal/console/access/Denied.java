package dev.ordinal.console.access;

/** A request that the console does not carry out. Its message is for the viewer. */
public final class Denied extends RuntimeException {
  private final Reason reason;

  /** Why not. */
  public enum Reason {
    INVALID,
    NOT_LOGGED_IN,
    FORBIDDEN,
    NOT_FOUND,
    /** The moment is no longer retained. */
    GONE,
    /** Trying again later may help. */
    UNAVAILABLE
  }

  public Denied(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }

  /** Says that {@code thing}, such as "service web", does not exist. */
  public static Denied missing(String thing) {
    return new Denied(Reason.NOT_FOUND, "There is no %s at this moment.".formatted(thing));
  }
}
