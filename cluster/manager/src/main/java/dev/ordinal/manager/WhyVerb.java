package dev.ordinal.manager;

import com.google.common.collect.EvictingQueue;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.inspect.NamedTasks;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.logs.LogReader;
import dev.ordinal.manager.logs.LogSource;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.ManagerOptions;
import dev.ordinal.manager.remote.RemoteCluster;
import dev.ordinal.terminal.Extent;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster why}. */
@Command(
    name = "why",
    description = "Says what is wrong with a service or task, and shows its last lines of output.")
final class WhyVerb extends Verb {
  private static final int LINE_LENGTH_MAX = 500;

  @Parameters(
      paramLabel = "SERVICE|TASK",
      description =
          "A name, an ARN, or the beginning of a task's ID. A job's name works too,"
              + " and so do daemon:NAME, scheduler:NAME and provider:NAME.")
  private String name = "";

  @Within(min = 0, max = 10_000)
  @Option(
      names = "--tail",
      paramLabel = "LINES",
      description = "Lines of output (default: ${DEFAULT-VALUE}).")
  private int tail = 10;

  @Mixin private ManagerOptions manager = new ManagerOptions();

  @Mixin private JsonOption json = new JsonOption();

  private record Result(Diagnosis.Cause cause, List<String> sentences, @Nullable Tail output) {}

  /** The last lines of a container, or the problem that hides them. */
  private record Tail(
      String task, String container, List<String> lines, @Nullable String problem) {}

  @Override
  public Integer call() throws InterruptedException {
    try (RemoteCluster cluster = manager.connect()) {
      Diagnosis diagnosis =
          cluster.call(
              Diagnosis.OPERATION, new NamedTasks.Query(cluster.name(), name), Diagnosis.class);
      Result result =
          new Result(
              diagnosis.cause(),
              diagnosis.sentences(),
              diagnosis.output() != null && tail > 0 ? read(cluster, diagnosis.output()) : null);
      json.printOr(result, () -> print(result));
      return 0;
    }
  }

  /** The diagnosis stands without the output, so a failure to read it is no error. */
  private Tail read(RemoteCluster cluster, Diagnosis.Output output) throws InterruptedException {
    LogQuery query =
        LogQuery.of(output.cluster(), output.task())
            .withContainer(output.container())
            .withTail(tail);
    Queue<String> lines = EvictingQueue.create(tail);
    try (LogReader reader = LogReader.open(cluster.channels(), query)) {
      for (Optional<LogEntry> entry = reader.next(); entry.isPresent(); entry = reader.next()) {
        lines.add(shown(entry.get()));
      }
      return new Tail(output.task(), output.container(), List.copyOf(lines), null);
    } catch (ChannelException e) {
      return new Tail(output.task(), output.container(), List.of(), String.valueOf(e.getMessage()));
    }
  }

  private void print(Result result) {
    result.sentences().forEach(sentence -> out().println(Printable.line(sentence)));
    Tail output = result.output();
    if (output != null) {
      out().printf("%n%s%n", Printable.line(heading(output)));
      output.lines().forEach(line -> out().println("  " + line));
    }
  }

  private static String heading(Tail output) {
    String whose =
        "container %s in task %s".formatted(output.container(), Phrases.shortId(output.task()));
    if (output.problem() != null) {
      return "The output of %s cannot be read: %s".formatted(whose, output.problem());
    }
    return (output.lines().isEmpty() ? "There is no output of %s." : "The last output of %s:")
        .formatted(whose);
  }

  private String shown(LogEntry entry) {
    String text = entry.text().stripTrailing().replace("\t", "    ");
    String line =
        Printable.line(Extent.of(json.isOn()).choose(text, Phrases.cut(text, LINE_LENGTH_MAX)));
    return entry.source() == LogSource.NOTICE ? "(" + line + ")" : line;
  }
}
