package dev.ordinal.http;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * The limits of a listener.
 *
 * @param connections of any kind; each uses a file of this process
 * @param heldBytes of all unanswered requests and unread answers
 * @param workedBytes of requests processed at once; parsed JSON can take fifty times its bytes
 * @param bodyBytes of one request
 * @param isReadOnly whether no request changes anything. Then clients may pipeline requests, and a
 *     new connection may replace one whose request is being processed.
 */
public record HttpLimits(
    long connections,
    long heldBytes,
    long workedBytes,
    int bodyBytes,
    boolean isReadOnly,
    HttpTimeouts timeouts) {
  /** For a port of metrics and probes. Its few connections bound its memory. */
  public static final HttpLimits METRICS =
      new HttpLimits(64, Long.MAX_VALUE, Long.MAX_VALUE, 8 << 10, true, HttpTimeouts.METRICS);

  /** The largest request of the ECS API has about a tenth of this. */
  static final int BODY_BYTES_MAX = 1 << 20;

  /**
   * Allows only one of the largest requests at a time, so that small ones find a free processor.
   */
  private static final long WORKED_BYTES_MAX = BODY_BYTES_MAX * 5L / 4;

  /** For the main port of a process: half of its files and a quarter of its heap. */
  public static HttpLimits ofProcess() {
    long files =
        ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class)
            .getMaxFileDescriptorCount();
    return of(files / 2, Runtime.getRuntime().maxMemory() / 4);
  }

  /** For an API with this share of the files and the heap. */
  public static HttpLimits of(long connections, long heldBytes) {
    return new HttpLimits(
        connections, heldBytes, WORKED_BYTES_MAX, BODY_BYTES_MAX, false, HttpTimeouts.API);
  }
}
