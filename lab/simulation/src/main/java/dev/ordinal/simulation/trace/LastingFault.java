package dev.ordinal.simulation.trace;

import java.util.Locale;

/** What can be wrong for good with a node outside the healthy majority. */
public enum LastingFault {
  DEAD,
  FROZEN,
  /** Its process ends and starts, again and again. */
  CRASH_LOOP,
  HUNG_DISK,
  /** Its syncs take much longer than those of the majority. */
  CRAWLING_DISK,
  /** Its log works, but its state machine applies nothing. */
  HUNG_STATE,
  /** It restarts on a snapshot of its running disk. */
  REVERTED_DISK,
  RECEIVES_NOTHING,
  SENDS_NOTHING,
  /** Its link to one other node is broken. */
  BROKEN_LINK,
  /** Each of its links is broken or not, in each direction. */
  SOME_BROKEN_LINKS,
  LATE_MESSAGES,
  RECEIVES_ONLY_SMALL_MESSAGES,
  SENDS_ONLY_SMALL_MESSAGES;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
