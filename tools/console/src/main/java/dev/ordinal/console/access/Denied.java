package dev.ordinal.console.access;

/** A request that the console does not carry out. Its message is for the viewer. */
public final class Denied extends RuntimeException {
  private static final int NAME_LENGTH_MAX = 40;

  private final Reason reason;

  /** Why not. */
  public enum Reason {
    INVALID,
    NOT_LOGGED_IN,
    FORBIDDEN,
    NOT_FOUND,
    /** The moment is no longer retained. */
    GONE,
    /** The moment lies in the future. */
    NOT_REACHED,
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

  /** Says that a thing does not exist. Its name comes from a link, so it is cut and quoted. */
  public static Denied missing(String kind, String name) {
    String shown =
        name.length() > NAME_LENGTH_MAX ? name.substring(0, NAME_LENGTH_MAX) + "…" : name;
    return new Denied(
        Reason.NOT_FOUND, "There is no %s '%s' at this moment.".formatted(kind, shown));
  }
}
