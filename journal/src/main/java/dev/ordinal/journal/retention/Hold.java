package dev.ordinal.journal.retention;

/**
 * Keeps the floor from passing {@code order}, for example for a backup or for a subscriber that
 * will return.
 *
 * @param untilMillis the replicated time of its expiry, or {@link #UNTIL_RELEASED}
 */
public record Hold(String name, long order, long untilMillis) {
  public static final long UNTIL_RELEASED = Long.MAX_VALUE;
}
