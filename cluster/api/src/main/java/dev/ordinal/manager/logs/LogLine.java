package dev.ordinal.manager.logs;

import dev.ordinal.manager.model.Moment;
import org.jspecify.annotations.Nullable;

/**
 * A {@link LogEntry} as {@code --json} prints it.
 *
 * @param number that of the task in its job
 * @param partial whether the line goes on in the container's next entry
 */
public record LogLine(
    Moment time,
    String task,
    @Nullable Integer number,
    String container,
    LogSource source,
    String text,
    boolean partial) {
  public static LogLine of(LogEntry entry, @Nullable Integer number) {
    return new LogLine(
        new Moment(entry.time().toEpochMilli()),
        entry.task(),
        number,
        entry.container(),
        entry.source(),
        entry.text(),
        !entry.endsLine());
  }
}
