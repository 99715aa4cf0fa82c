package dev.ordinal.ecscli;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogLine;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.logs.LogReader;
import dev.ordinal.manager.logs.LogSource;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code logs}: prints the output of a task's containers, byte for byte. */
@Command(name = "logs", description = "Prints the output of a task.")
final class LogsVerb implements Callable<Integer> {
  @Mixin private Target target = new Target();

  @Option(
      names = "--task-id",
      required = true,
      paramLabel = "ID",
      description = "The task, running or stopped, as 'ps' shows it.")
  private String task = "";

  @Option(names = "--container-name", paramLabel = "NAME", description = "Only this container.")
  private @Nullable String container;

  @Option(names = "--follow", description = "Wait for more, until the task stops.")
  private boolean isFollowing;

  @Option(names = "--filter-pattern", paramLabel = "TEXT", description = "Only lines with TEXT.")
  private String pattern = "";

  @Within.Time(min = "1s", max = "9999999d")
  @Option(
      names = "--since",
      paramLabel = "MINUTES",
      converter = Grammar.TimeOrMinutes.class,
      description = "Only lines of at most this age.")
  private @Nullable Duration age;

  @Option(
      names = "--start-time",
      paramLabel = "TIMESTAMP",
      description = "Only lines from this time on, such as 2026-01-02T15:04:05Z.")
  private @Nullable OffsetDateTime start;

  @Option(
      names = "--end-time",
      paramLabel = "TIMESTAMP",
      description = "Only lines before this time.")
  private @Nullable OffsetDateTime end;

  @Option(
      names = {"-t", "--timestamps"},
      description = "Begin each line with its time.")
  private boolean hasTimes;

  @Mixin private JsonOption json = new JsonOption();

  @Option(names = "--task-def", paramLabel = "ANY", description = "Has no effect.")
  void ignore(String any) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (age != null && start != null) {
      throw new IllegalArgumentException("give --since or --start-time, not both");
    } else if (isFollowing && end != null) {
      throw new IllegalArgumentException("give --follow or --end-time, not both");
    }
    try (ClusterApi api = target.connect();
        LogReader reader = api.logs(query(api.cluster()))) {
      print(reader, target.bytes());
    }
    return 0;
  }

  private LogQuery query(String cluster) {
    LogQuery query = LogQuery.of(cluster, task);
    if (container != null) {
      query = query.withContainer(container);
    }
    if (age != null) {
      query = query.withSince(Instant.now().minus(age));
    } else if (start != null) {
      query = query.withSince(start.toInstant());
    }
    return isFollowing ? query.following() : query;
  }

  private void print(LogReader reader, PrintStream out) throws IOException, InterruptedException {
    boolean isAtLineStart = true;
    for (Optional<LogEntry> next = reader.next(); next.isPresent(); next = reader.next()) {
      LogEntry entry = next.get();
      if (entry.source() == LogSource.NOTICE) {
        target.err().println(Printable.line("note: " + entry.text()));
      } else if (isWanted(entry) && json.isOn()) {
        out.println(JsonOption.line(LogLine.of(entry, null)));
      } else if (isWanted(entry)) {
        out.print(hasTimes && isAtLineStart ? entry.time() + "\t" : "");
        out.write(entry.bytes());
        isAtLineStart = entry.endsLine();
      }
      if (out.checkError()) {
        return; // The pipe is closed, as by 'head'.
      }
    }
  }

  private boolean isWanted(LogEntry entry) {
    return (end == null || entry.time().isBefore(end.toInstant()))
        && entry.text().contains(pattern);
  }
}
