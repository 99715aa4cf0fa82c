package dev.ordinal.manager;

import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.manager.inspect.NamedTasks;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.logs.LogPrinter;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.logs.LogReader;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.output.LogRequest;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.ManagerOptions;
import dev.ordinal.manager.remote.RemoteCluster;
import dev.ordinal.terminal.Extent;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster logs}: prints what tasks have written. */
@Command(
    name = "logs",
    description =
        "Prints the output of a task, or of the tasks of a service or job, also after they have"
            + " stopped. Standard output and standard error stay apart, and the bytes unchanged.")
final class LogsVerb extends Verb {
  @Parameters(
      paramLabel = "TASK|SERVICE|JOB",
      description = "A name, an ARN, or the first four or more characters of a task's ID.")
  private String target = "";

  @Option(
      names = {"-f", "--follow"},
      description = "Go on until the task or job has ended. New tasks are shown too.")
  private boolean follow;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      converter = Grammar.Since.class,
      description = "Only newer lines: an age such as 90s, 10m, 2h or 1d, or a time with a zone.")
  private @Nullable Instant since;

  @Within(min = 0)
  @Option(
      names = {"-n", "--tail"},
      paramLabel = "LINES",
      description = "Begin with the last lines of each container. Default: all.")
  private @Nullable Integer tail;

  @Option(names = "--container", paramLabel = "NAME", description = "Only this container.")
  private @Nullable String container;

  @Option(
      names = {"-t", "--timestamps"},
      description = "Begin each line with its time.")
  private boolean timestamps;

  @Option(
      names = "--no-prefix",
      description = "Leave out the task and container, which lines have if there can be several.")
  private boolean noPrefix;

  @Mixin private ManagerOptions managers = new ManagerOptions();

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    long sinceMillis = since == null ? 0 : since.toEpochMilli();
    try (RemoteCluster cluster = managers.connect()) {
      NamedTasks named = cluster.resolve(target);
      boolean isOne =
          named.kind() == TaskSelection.Kind.TASK
              && (container != null
                  || named.tasks().getFirst().progress().containers().size() == 1);
      LogPrinter printer =
          new LogPrinter(
              new FileOutputStream(FileDescriptor.out),
              new FileOutputStream(FileDescriptor.err),
              !isOne && !noPrefix,
              timestamps);
      if (json.isOn()) {
        printer.useJson();
      }
      if (named.kind() == TaskSelection.Kind.JOB) {
        printer.number(numbers(cluster, named));
      }
      LogQuery query = new LogQuery(cluster.name(), target, container, sinceMillis, tail, follow);
      LogRequest request = new LogRequest(query, Extent.of(json.isOn()) == Extent.WHOLE);
      try (LogReader reader = new LogReader(cluster.channels().open(LogQuery.KIND, request))) {
        printer.printAll(reader);
      }
      return 0;
    }
  }

  /** Asks the manager once for each task that the first answer lacks. */
  private static Function<String, Optional<Integer>> numbers(
      RemoteCluster cluster, NamedTasks job) {
    Map<String, Optional<Integer>> known = new HashMap<>();
    job.tasks().forEach(task -> known.put(task.id(), TaskSettings.numberOf(task)));
    return task ->
        known.computeIfAbsent(
            task,
            id -> {
              try {
                return TaskSettings.numberOf(cluster.resolve("task:" + id).tasks().getFirst());
              } catch (EcsException gone) {
                return Optional.empty();
              } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
                return Optional.empty();
              }
            });
  }
}
