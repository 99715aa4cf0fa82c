package dev.ordinal.client.internal.call;

import dev.ordinal.client.HistoryId;

/**
 * Where a client's latest outcome came from. A watch of pools follows it there, because only that
 * replica can send the update after an outcome at once. Confined to the event loop.
 */
public final class LastOutcome {
  private long count;
  private String address = "";
  private long history = HistoryId.ANY.value();

  void arrived(String from) {
    count++;
    address = from;
  }

  public void history(long named) {
    history = named;
  }

  /** The number of outcomes so far. */
  public long count() {
    return count;
  }

  public String address() {
    return address;
  }

  /** Whether it is known to belong to another history than {@code other}. */
  public boolean isOutside(HistoryId other) {
    return history != HistoryId.ANY.value() && history != other.value();
  }
}
