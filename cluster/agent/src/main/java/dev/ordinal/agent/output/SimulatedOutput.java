package dev.ordinal.agent.output;

import com.google.common.base.Ascii;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogSource;
import dev.ordinal.manager.logs.OutputRequest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** The output of simulated containers. Only their times are kept; lines are made when read. */
public final class SimulatedOutput implements TaskOutput {
  /** The output of older tasks is forgotten. */
  private static final int TASKS_MAX = 10_000;

  private static final long WAIT_MILLIS = 1_000;

  /** The latest run of each container, by task; the oldest task first. */
  private final SequencedMap<String, List<Run>> runs = new LinkedHashMap<>();

  /** Notes the start of a container, which ends with the code in {@code exit}. */
  public void started(
      String task, String container, String image, CompletableFuture<Integer> exit) {
    CompletableFuture<Exit> end =
        exit.thenApply(code -> new Exit(code, System.currentTimeMillis()));
    Run run = new Run(task, container, image, System.currentTimeMillis(), end);
    synchronized (this) {
      Stream<Run> others =
          runs.getOrDefault(task, List.of()).stream()
              .filter(other -> !other.container().equals(container));
      runs.put(task, Stream.concat(others, Stream.of(run)).toList());
      if (runs.size() > TASKS_MAX) {
        runs.pollFirstEntry();
      }
    }
  }

  @Override
  public synchronized Optional<ReadableLog> find(String task, String container) {
    return runs.getOrDefault(task, List.of()).stream()
        .filter(run -> run.container().equals(container))
        .findFirst()
        .map(ReadableLog.class::cast);
  }

  @Override
  public synchronized Set<String> tasks() {
    return Set.copyOf(runs.keySet());
  }

  @Override
  public synchronized void delete(String task) {
    runs.remove(task);
  }

  private record Exit(int code, long millis) {}

  private record Run(
      String task, String container, String image, long startMillis, CompletableFuture<Exit> exit)
      implements ReadableLog {
    private List<LogEntry> lines() {
      List<LogEntry> lines = new ArrayList<>();
      add(lines, LogSource.STDOUT, startMillis, "starting " + image + " (simulated)");
      add(lines, LogSource.STDOUT, startMillis, container + " is ready");
      if (exit.isDone()) {
        Exit end = exit.join();
        LogSource source = end.code() == 0 ? LogSource.STDOUT : LogSource.STDERR;
        add(lines, source, Math.max(startMillis, end.millis()), "exiting with code " + end.code());
      }
      return lines;
    }

    private void add(List<LogEntry> lines, LogSource source, long millis, String text) {
      byte[] bytes = (Ascii.truncate(text, 1_000, "...") + "\n").getBytes(StandardCharsets.UTF_8);
      long position = (lines.isEmpty() ? 0 : lines.getLast().position()) + bytes.length;
      lines.add(
          new LogEntry(task, container, source, Instant.ofEpochMilli(millis), position, bytes));
    }

    @Override
    public long end() {
      return lines().getLast().position();
    }

    @Override
    public long positionAt(long millis) {
      return lines().stream()
          .filter(line -> line.time().toEpochMilli() < millis)
          .mapToLong(LogEntry::position)
          .max()
          .orElse(0);
    }

    @Override
    public long startOfLast(OutputRequest.Tail tail, long until) {
      return lines().reversed().stream()
          .filter(line -> line.position() <= until)
          .skip(tail.lines())
          .mapToLong(LogEntry::position)
          .findFirst()
          .orElse(0);
    }

    @Override
    public List<LogEntry> read(long position) {
      return lines().stream().filter(line -> line.position() > position).toList();
    }

    @Override
    public boolean awaitMore(long position) throws InterruptedException {
      try {
        if (end() <= position) {
          Exit _ = exit.get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        }
        return end() > position;
      } catch (TimeoutException runs) {
        return true;
      } catch (ExecutionException e) {
        throw new IllegalStateException("a simulated container has no exit code", e);
      }
    }
  }
}
