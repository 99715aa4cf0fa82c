package dev.ordinal.server.snapshot;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Tracks the progress of a snapshot download, for periodic log lines. */
final class FetchProgress {
  private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final long bytesTotal;
  private final LongSupplier nanoClock;
  private long bytesHere;
  private long bytesFetched;
  private long toldBytes;
  private long toldNanos;

  /**
   * @param percent of the snapshot's bytes that are here
   * @param mibPerSecond how fast they came since the last report
   */
  record Report(int percent, double mibPerSecond) {}

  FetchProgress(long bytesTotal, LongSupplier nanoClock) {
    this.bytesTotal = bytesTotal;
    this.nanoClock = nanoClock;
    this.toldNanos = nanoClock.getAsLong();
  }

  /** Counts bytes that are on this disk already. */
  void found(long bytes) {
    bytesHere += bytes;
  }

  /** Counts downloaded bytes. Returns a report if one is due, else null. */
  @Nullable Report fetched(long bytes) {
    bytesHere += bytes;
    bytesFetched += bytes;
    long now = nanoClock.getAsLong();
    if (now - toldNanos < REST_NANOS) {
      return null;
    }
    double seconds = (now - toldNanos) / 1e9;
    double mib = (bytesFetched - toldBytes) / (double) (1 << 20);
    toldBytes = bytesFetched;
    toldNanos = now;
    return new Report((int) (100.0 * bytesHere / bytesTotal), mib / seconds);
  }

  long bytesFetched() {
    return bytesFetched;
  }
}
