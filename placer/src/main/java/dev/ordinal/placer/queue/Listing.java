package dev.ordinal.placer.queue;

import dev.ordinal.journal.transaction.Key;
import java.util.List;

/** Some of the waiting calls, and the number of all that were asked for. */
public record Listing(List<Entry> entries, long total) {
  /** See {@code WaitingCall} in placement.proto. */
  public record Entry(
      Call call,
      long position,
      long waitedMillis,
      long remainingMillis,
      String lacks,
      List<Key> reserved) {}
}
