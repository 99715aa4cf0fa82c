package dev.ordinal.server.rpc.limit;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What has come in of requests that are not whole yet, all clients together. Whoever has sent most
 * gives way when there is no room: nobody keeps others out by sending half of something.
 *
 * <p>Invariant: {@code total} is the sum of {@code held}, and at most {@code bytesMax}.
 */
final class PartialRequests<T> {
  private final long bytesMax;
  private final Map<T, Long> held = new HashMap<>();
  private long total;

  PartialRequests(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  long bytesMax() {
    return bytesMax;
  }

  /**
   * {@code request} has come to {@code bytes}, more than before. Answers who has to give way, which
   * may be the same, and counts it no more; null: there is room.
   */
  synchronized @Nullable T grow(T request, long bytes) {
    total += bytes - held.getOrDefault(request, 0L);
    held.put(request, bytes);
    if (total <= bytesMax) {
      return null;
    }
    T largest = Collections.max(held.entrySet(), Map.Entry.comparingByValue()).getKey();
    end(largest);
    return largest;
  }

  /** {@code request} is whole, or given up. */
  synchronized void end(T request) {
    Long bytes = held.remove(request);
    total -= bytes == null ? 0 : bytes;
  }
}
