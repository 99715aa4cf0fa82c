package dev.ordinal.server.etcd.watch;

import java.util.concurrent.atomic.LongAdder;

/** What the Watch service does, for metrics. Thread-safe. */
public final class WatchFigures {
  private final LongAdder messages = new LongAdder();
  private final LongAdder events = new LongAdder();
  private final LongAdder compacted = new LongAdder();
  private volatile int streams;
  private volatile int watches;
  private volatile int blocked;

  /** The open streams that have sent a request. */
  public int streams() {
    return streams;
  }

  public int watches() {
    return watches;
  }

  /** The streams that are owed a message, and whose clients have not read the previous ones. */
  public int blocked() {
    return blocked;
  }

  /** The events that were sent so far. */
  public long events() {
    return events.sum();
  }

  /** The watches that were ended so far, because their next revision was gone or too large. */
  public long compacted() {
    return compacted.sum();
  }

  long messages() {
    return messages.sum();
  }

  void sent(int eventCount, boolean isCompacted) {
    messages.increment();
    events.add(eventCount);
    if (isCompacted) {
      compacted.increment();
    }
  }

  void set(int streamCount, int watchCount, int blockedCount) {
    streams = streamCount;
    watches = watchCount;
    blocked = blockedCount;
  }
}
