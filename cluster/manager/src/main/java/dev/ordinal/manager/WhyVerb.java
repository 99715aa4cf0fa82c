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
import dev.ordinal.manager.remote.ManagerOptions;
import dev.ordinal.manager.remote.RemoteCluster;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.util.Optional;
import java.util.Queue;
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
              + " and so do daemon:NAME and scheduler:NAME.")
  private String name = "";

  @Within(min = 0, max = 10_000)
  @Option(
      names = "--tail",
      paramLabel = "LINES",
      description = "Lines of output (default: ${DEFAULT-VALUE}).")
  private int tail = 10;

  @Mixin private ManagerOptions manager = new ManagerOptions();

  @Override
  public Integer call() throws InterruptedException {
    try (RemoteCluster cluster = manager.connect()) {
      Diagnosis diagnosis =
          cluster.call(
              Diagnosis.OPERATION, new NamedTasks.Query(cluster.name(), name), Diagnosis.class);
      diagnosis.sentences().forEach(sentence -> out().println(Printable.line(sentence)));
      if (diagnosis.output() != null && tail > 0) {
        out().println();
        printOutput(cluster, diagnosis.output());
      }
      return 0;
    }
  }

  /** The diagnosis stands without the output, so a failure to read it is no error. */
  private void printOutput(RemoteCluster cluster, Diagnosis.Output output)
      throws InterruptedException {
    String whose =
        "container %s in task %s".formatted(output.container(), Phrases.shortId(output.task()));
    LogQuery query =
        LogQuery.of(output.cluster(), output.task())
            .withContainer(output.container())
            .withTail(tail);
    Queue<String> lines = EvictingQueue.create(tail);
    try (LogReader reader = LogReader.open(cluster.channels(), query)) {
      for (Optional<LogEntry> entry = reader.next(); entry.isPresent(); entry = reader.next()) {
        lines.add(shown(entry.get()));
      }
      out()
          .println(
              (lines.isEmpty() ? "There is no output of %s." : "The last output of %s:")
                  .formatted(whose));
      lines.forEach(line -> out().println("  " + line));
    } catch (ChannelException e) {
      out()
          .println(
              Printable.line(
                  "The output of %s cannot be read: %s".formatted(whose, e.getMessage())));
    }
  }

  private static String shown(LogEntry entry) {
    String text = entry.text().stripTrailing().replace("\t", "    ");
    String line = Printable.line(Phrases.cut(text, LINE_LENGTH_MAX));
    return entry.source() == LogSource.NOTICE ? "(" + line + ")" : line;
  }
}
