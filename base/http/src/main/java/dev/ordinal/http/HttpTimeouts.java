package dev.ordinal.http;

import java.time.Duration;

/**
 * How long a listener waits for a client. Zero means no limit.
 *
 * @param idle for the first byte of a request
 * @param request for the rest of the request
 * @param answer for the client to read more of its answer
 * @param linger for the client to close the connection after the last answer
 */
public record HttpTimeouts(Duration idle, Duration request, Duration answer, Duration linger) {
  /** Clients of an API keep idle connections for up to 90 s. */
  static final HttpTimeouts API = ofSeconds(120, 30, 30, 5);

  /** Scrapers keep their connection, and use it at least once a minute. */
  static final HttpTimeouts METRICS = ofSeconds(75, 75, 10, 5);

  private static HttpTimeouts ofSeconds(int idle, int request, int answer, int linger) {
    return new HttpTimeouts(
        Duration.ofSeconds(idle),
        Duration.ofSeconds(request),
        Duration.ofSeconds(answer),
        Duration.ofSeconds(linger));
  }
}
