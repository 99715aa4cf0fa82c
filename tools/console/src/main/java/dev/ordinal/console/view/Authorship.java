package dev.ordinal.console.view;

import dev.ordinal.client.JournalRecord;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Who committed a transaction, and when.
 *
 * @param time in milliseconds since 1970; null if the record has none
 * @param caller null if it was anonymous, or the viewer may not know it
 * @param session 0 for none
 */
public record Authorship(
    @Nullable Long time, @Nullable String caller, String session, Map<String, String> labels) {
  public static Authorship of(JournalRecord record) {
    return new Authorship(
        record.time().map(Instant::toEpochMilli).orElse(null),
        record.caller().orElse(null),
        Long.toUnsignedString(record.author().session()),
        Redaction.labels(record.labels()));
  }

  /** As a viewer may see it. The store tells callers only to administrators. */
  public Authorship shownTo(boolean isAdministrator) {
    return isAdministrator ? this : new Authorship(time, null, session, labels);
  }

  /**
   * Whether it has a label.
   *
   * @param label {@code NAME} or {@code NAME=VALUE}; empty matches all
   */
  public boolean has(String label) {
    String[] parts = label.split("=", 2);
    String value = labels.get(parts[0]);
    return label.isEmpty() || (value != null && (parts.length == 1 || parts[1].equals(value)));
  }
}
