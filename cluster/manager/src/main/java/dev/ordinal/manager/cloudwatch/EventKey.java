package dev.ordinal.manager.cloudwatch;

import com.google.common.hash.Hashing;
import dev.ordinal.manager.output.ContainerRef;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The place of an event in the order of a group: by time, then by stream and position. */
record EventKey(Instant time, long stream, long position) implements Comparable<EventKey> {
  static final EventKey FIRST = new EventKey(Instant.EPOCH, 0, 0);

  private static final Pattern TOKEN =
      Pattern.compile("([0-8]\\d{18})([0-8]\\d{18})([0-8]\\d{18})");
  private static final Comparator<EventKey> ORDER =
      Comparator.comparing(EventKey::time)
          .thenComparingLong(EventKey::stream)
          .thenComparingLong(EventKey::position);

  /** The number that stands for a container: 62 bits of a hash. */
  static long stream(ContainerRef container) {
    return Hashing.sha256().hashString(container.key(), StandardCharsets.UTF_8).asLong() >>> 2;
  }

  static EventKey parse(String token) {
    Matcher parts = TOKEN.matcher(token);
    if (!parts.matches()) {
      throw LogRequests.invalidToken();
    }
    return new EventKey(
        Instant.EPOCH.plusNanos(Long.parseLong(parts.group(1))),
        Long.parseLong(parts.group(2)),
        Long.parseLong(parts.group(3)));
  }

  /** The event's ID, and the token for the events after it. */
  String token() {
    return "%019d%019d%019d"
        .formatted(Instant.EPOCH.until(time, ChronoUnit.NANOS), stream, position);
  }

  @Override
  public int compareTo(EventKey other) {
    return ORDER.compare(this, other);
  }
}
