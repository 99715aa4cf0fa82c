package dev.ordinal.manager.cloudwatch;

import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogSource;
import dev.ordinal.manager.logs.OutputRequest;
import dev.ordinal.manager.model.EcsException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Rules that the requests share. */
final class LogRequests {
  /** The limits of a page of events. */
  static final int EVENTS_MAX = 10_000;

  static final int PAGE_BYTES_MAX = 1 << 20;

  private LogRequests() {}

  /** The value of {@code limit}, which is also its default. */
  static int limit(@Nullable Integer limit, int max) {
    if (limit != null && (limit < 1 || limit > max)) {
      throw EcsException.invalid("limit is from 1 to %d, not %d.", max, limit);
    }
    return limit == null ? max : limit;
  }

  /** The times from {@code start} to before {@code end}, in milliseconds. */
  static OutputRequest.Range times(@Nullable Long start, @Nullable Long end) {
    OutputRequest.Range range =
        new OutputRequest.Range(
            Objects.requireNonNullElse(start, 0L), Objects.requireNonNullElse(end, Long.MAX_VALUE));
    if (range.from() < 0 || range.until() < 0) {
      throw EcsException.invalid(
          "startTime and endTime are milliseconds since 1970, not negative.");
    }
    return range;
  }

  static EcsException invalidToken() {
    return EcsException.invalid("The specified nextToken is invalid.");
  }

  /** The text of an event. Ordinal's own remarks are marked. */
  static String message(LogEntry entry) {
    return entry.source() == LogSource.NOTICE ? "ordinal: " + entry.text() : entry.text();
  }
}
