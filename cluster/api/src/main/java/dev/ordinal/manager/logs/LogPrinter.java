package dev.ordinal.manager.logs;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.terminal.StandardOutput;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Prints entries. Each goes to the stream that the container wrote it to, with its bytes unchanged.
 * Notices go to standard error.
 */
public final class LogPrinter {
  private static final int ID_CHARS = 8;
  private static final int BUFFER_BYTES = 64 << 10;
  private static final Pattern RANDOM_ID = Pattern.compile("[0-9a-f-]{32,}");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z '").withZone(ZoneOffset.UTC);

  private final Sink out;
  private final Sink err;
  private final boolean withNames;
  private final boolean withTimes;

  /** The entry for which {@link #name} was made; most lines follow one of the same container. */
  private @Nullable LogEntry named;

  private String name = "";
  private boolean isJson;

  private Function<String, Optional<Integer>> numbers = _ -> Optional.empty();

  /**
   * @param withNames whether lines begin with their task and container
   */
  public LogPrinter(OutputStream out, OutputStream err, boolean withNames, boolean withTimes) {
    this.out = new Sink(out);
    this.err = new Sink(err);
    this.withNames = withNames;
    this.withTimes = withTimes;
  }

  /** Prints each entry of a container as a {@link LogLine} on standard output. */
  public void useJson() {
    isJson = true;
  }

  /** Puts the number that a task has in its job before its name. {@code byId} finds it. */
  public void number(Function<String, Optional<Integer>> byId) {
    numbers = byId;
  }

  /**
   * Prints until the entries end, or the program that reads the output has ended, as {@code head}
   * does.
   *
   * @throws IOException if the entries cannot be fetched or written
   */
  public void printAll(LogReader reader) throws IOException, InterruptedException {
    try {
      for (Optional<LogEntry> entry = reader.next(); entry.isPresent(); entry = reader.next()) {
        print(entry.get());
        if (!reader.isReady()) {
          flush();
        }
      }
      flush();
    } catch (IOException e) {
      if (!StandardOutput.isBrokenPipe(e)) {
        throw e;
      }
    }
  }

  void print(LogEntry entry) throws IOException {
    if (isJson && entry.source() != LogSource.NOTICE) {
      out.write(
          JsonOption.line(LogLine.of(entry, numbers.apply(entry.task()).orElse(null))) + "\n");
      return;
    }
    Sink sink = entry.source() == LogSource.STDOUT ? out : err;
    // Keeps the order where both streams lead to one terminal.
    (entry.source() == LogSource.STDOUT ? err : out).stream.flush();
    if (entry.source() == LogSource.NOTICE) {
      String about = withNames && !entry.task().isEmpty() ? name(entry) + ": " : "";
      sink.endLine();
      sink.write("ordinal: " + about + Printable.line(entry.text()) + "\n");
      return;
    }
    boolean goesOn = sink.unfinished != null && isOfOneContainer(sink.unfinished, entry);
    if (!goesOn && (withNames || withTimes)) {
      sink.endLine();
      sink.write(
          (withTimes ? TIME.format(entry.time()) : "") + (withNames ? name(entry) + " | " : ""));
    }
    sink.stream.write(entry.bytes());
    sink.unfinished = entry.endsLine() ? null : entry;
  }

  void flush() throws IOException {
    out.stream.flush();
    err.stream.flush();
  }

  private static boolean isOfOneContainer(LogEntry one, LogEntry other) {
    return one.task().equals(other.task()) && one.container().equals(other.container());
  }

  private String name(LogEntry entry) {
    if (named == null || !isOfOneContainer(named, entry)) {
      String task = entry.task();
      String id = RANDOM_ID.matcher(task).matches() ? task.substring(0, ID_CHARS) : task;
      name =
          numbers.apply(task).map(number -> "#" + number + " ").orElse("")
              + Printable.of(entry.container().isEmpty() ? id : id + "/" + entry.container());
      named = entry;
    }
    return name;
  }

  private static final class Sink {
    private final OutputStream stream;

    /** The last entry, if it has no line break. */
    private @Nullable LogEntry unfinished;

    Sink(OutputStream stream) {
      this.stream = new BufferedOutputStream(stream, BUFFER_BYTES);
    }

    void write(String text) throws IOException {
      stream.write(text.getBytes(StandardCharsets.UTF_8));
    }

    void endLine() throws IOException {
      if (unfinished != null) {
        stream.write('\n');
        unfinished = null;
      }
    }
  }
}
