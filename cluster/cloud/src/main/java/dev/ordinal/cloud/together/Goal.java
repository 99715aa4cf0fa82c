package dev.ordinal.cloud.together;

/**
 * A condition that a cluster should reach.
 *
 * @param progress the progress as text
 */
record Goal(String progress, boolean isReached) {
  static Goal of(String what, long reached, long wanted) {
    return new Goal("%s %d/%d".formatted(what, reached, wanted), reached == wanted);
  }
}
