package dev.ordinal.server.rpc.limit;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the bytes of partly received requests of all clients. At the limit the largest request is
 * refused, so that a client cannot block others with unfinished requests.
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
   * Records that {@code request} has grown to {@code bytes}. At the limit, drops and returns the
   * largest request, which may be this one. Otherwise returns null.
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

  /** Stops counting {@code request}, which is complete or cancelled. */
  synchronized void end(T request) {
    Long bytes = held.remove(request);
    total -= bytes == null ? 0 : bytes;
  }
}
