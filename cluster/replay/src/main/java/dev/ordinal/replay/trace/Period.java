package dev.ordinal.replay.trace;

/** The time from {@code from} to just before {@code until}, which may be {@link Trace#NEVER}. */
public record Period(long from, long until) {
  public static final Period ALWAYS = new Period(0, Trace.NEVER);

  public long length() {
    return until == Trace.NEVER ? until : until - from;
  }
}
