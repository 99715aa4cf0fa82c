package dev.ordinal.manager;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.inspect.TaskSummary;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.usage.TaskTotals;
import dev.ordinal.terminal.Extent;
import dev.ordinal.terminal.Table;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster tasks}. */
@Command(
    name = "tasks",
    description = "Lists tasks, the newest first. Stopped ones follow if you give a name or --all.")
final class TasksVerb extends TableVerb<TaskSummary> {
  private static final int NOTE_LENGTH_MAX = 60;

  @Parameters(arity = "0..1", paramLabel = "SERVICE|JOB|TASK", description = "Only its tasks.")
  private @Nullable String name;

  @Option(names = "--all", description = "Also stopped tasks.")
  private boolean all;

  @Option(
      names = "--status",
      split = ",",
      paramLabel = "STATUS",
      description = "Only tasks that are pending, running, stopping or stopped.")
  private List<TaskSummary.Status> statuses = List.of();

  @Option(
      names = "--instance",
      paramLabel = "ID",
      description = "Only tasks on this instance; the ID may be shortened.")
  private @Nullable String instance;

  @Option(
      names = "--family",
      paramLabel = "NAME",
      description = "Only tasks of this family of task definitions.")
  private @Nullable String family;

  @Option(names = "--full-ids", description = "Print whole IDs also on a terminal.")
  private boolean fullIds;

  TasksVerb() {
    super(TaskSummary.OPERATION, TaskSummary.class, "tasks");
  }

  @Override
  Object query(String cluster, int limit) {
    return new TaskSummary.Query(cluster, name, instance, family, wanted(), limit);
  }

  private Set<TaskSummary.Status> wanted() {
    if (statuses.isEmpty()) {
      return all || name != null
          ? EnumSet.allOf(TaskSummary.Status.class)
          : EnumSet.complementOf(EnumSet.of(TaskSummary.Status.STOPPED));
    } else if (all) {
      throw usage("give --all or --status, not both");
    }
    return EnumSet.copyOf(statuses);
  }

  /** A row with its present use, if that is known. */
  private record Line(@JsonUnwrapped TaskSummary task, @Nullable TaskUsage uses) {}

  @Override
  List<?> objects(List<TaskSummary> rows, ListingSource source) throws InterruptedException {
    Map<String, TaskUsage> usage = measure(rows, source);
    return rows.stream().map(row -> new Line(row, usage.get(row.id()))).toList();
  }

  @Override
  Table table() {
    return new Table(
        "task", "group", "definition", "status", "instance", "age", "CPU", "MiB", "note");
  }

  @Override
  void addTo(Table table, List<TaskSummary> rows, Moment now, ListingSource source)
      throws InterruptedException {
    Map<String, TaskUsage> usage = measure(rows, source);
    for (TaskSummary row : rows) {
      Optional<TaskUsage> used = Optional.ofNullable(usage.get(row.id()));
      Optional<TaskTotals> ended = Optional.ofNullable(row.used());
      table.row(
          fullIds ? row.id() : Extent.ofText().choose(row.id(), row.shortId()),
          row.group(),
          row.definition(),
          row.statusWord(),
          instance(row),
          Phrases.between(row.createdAt(), now),
          share(used.map(TaskUsage::cpu).or(() -> ended.map(TaskTotals::peakCpu)), row.cpu()),
          share(
              used.map(TaskUsage::memoryMebibytes).or(() -> ended.map(TaskTotals::peakMemory)),
              row.memory()),
          note(
              row,
              used.map(TaskUsage::gpu)
                  .flatMap(TaskUsage.OfGpus::knownMilli)
                  .or(() -> ended.map(TaskTotals::meanGpuMilli)),
              used.map(TaskUsage::gpu)
                  .map(TaskUsage.OfGpus::memory)
                  .or(() -> ended.map(TaskTotals::peakGpuMemory))));
    }
  }

  private static String note(TaskSummary row, Optional<Long> gpuMilli, Optional<Long> gpuMib) {
    return Stream.of(
            Extent.ofText().choose(row.note(), Phrases.cut(row.note(), NOTE_LENGTH_MAX)),
            gpuMilli.map(busy -> Resources.Kind.GPU.withUnit(busy) + " busy").orElse(""),
            gpuMib.filter(mib -> mib > 0).map(mib -> mib + " MiB of GPU memory").orElse(""))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private String instance(TaskSummary row) {
    if (row.instance().isEmpty()) {
      return "-";
    }
    return fullIds ? row.instance() : IdCell.of(row.instance());
  }

  private Map<String, TaskUsage> measure(List<TaskSummary> rows, ListingSource source)
      throws InterruptedException {
    List<String> ids =
        rows.stream()
            .filter(row -> row.status() == TaskSummary.Status.RUNNING)
            .map(TaskSummary::id)
            .toList();
    try {
      return ids.isEmpty() ? Map.of() : source.usage(new TaskUsage.Query(cluster(), ids));
    } catch (ChannelException failure) {
      err()
          .println(
              "the use of CPU and memory is unknown: "
                  + Printable.line(String.valueOf(failure.getMessage())));
      return Map.of();
    }
  }

  private static String share(Optional<Long> used, @Nullable String reserved) {
    return used.map(String::valueOf).orElse("-") + "/" + Objects.requireNonNullElse(reserved, "-");
  }
}
