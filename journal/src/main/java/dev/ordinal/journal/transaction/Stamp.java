package dev.ordinal.journal.transaction;

/**
 * When a command was accepted, and from whom. Records keep it, and no outcome depends on it.
 *
 * @param timeMillis the leader's wall-clock time, since 1970 UTC; 0 for none
 * @param caller an identity; empty for none
 */
public record Stamp(long timeMillis, String caller) {
  public static final Stamp NONE = new Stamp(0, "");

  public Stamp {
    Numbers.requireNatural("a time", timeMillis);
  }
}
