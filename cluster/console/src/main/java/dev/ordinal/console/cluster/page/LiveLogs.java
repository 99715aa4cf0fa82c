package dev.ordinal.console.cluster.page;

import dev.ordinal.common.Printable;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.cluster.source.ClusterSources;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.logs.LogReader;
import dev.ordinal.manager.logs.LogSource;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows the output of a task, a service or a job.
 *
 * @param managers empty if the console knows no cluster manager
 */
record LiveLogs(ClusterSources sources, Optional<ManagerChannels> managers) {
  private static final int TAIL = 200;
  private static final int LINE_LENGTH_MAX = 2_000;

  /** A line of output; its time is in milliseconds since 1970. */
  record Line(String task, String container, LogSource source, long time, String text) {
    static Line of(LogEntry entry) {
      String text = entry.text().replace("\t", "    ");
      String cut =
          text.length() > LINE_LENGTH_MAX ? text.substring(0, LINE_LENGTH_MAX) + "…" : text;
      return new Line(
          entry.task(),
          entry.container(),
          entry.source(),
          entry.time().toEpochMilli(),
          Printable.line(cut));
    }
  }

  /** Throws {@link Denied} unless the viewer may read the output. */
  LogQuery query(ClusterRequest request) {
    LogQuery query = LogQuery.of(request.readableCluster(), request.required("name"));
    Rights rights = request.rights();
    if (!rights.hasAll(false)) {
      rights.require(
          ClusterRight.READ_CLUSTER, TaskSelection.clusterOf(query.cluster(), query.target()));
      TaskSelection named =
          TaskSelection.of(sources.clusters().store().current(), query.cluster(), query.target());
      rights.in(named.cluster()).requireOutput(named.name(), named.tasks());
    }
    return query.withTail(TAIL).following();
  }

  /**
   * Returns the lines that the viewer may read now. The manager knows only the console's rights.
   */
  List<Line> shown(ClusterRequest request, List<Line> lines) {
    String cluster = request.readableCluster();
    Rights rights = request.rights();
    if (rights.hasAll(false)) {
      return lines;
    }
    Set<String> own =
        Archive.including(sources.clusters().store().current())
            .tasks(cluster, lines.stream().map(Line::task).distinct())
            .filter(task -> !rights.in(cluster).hides(task))
            .map(Task::id)
            .collect(Collectors.toSet());
    return lines.stream().filter(line -> line.task.isEmpty() || own.contains(line.task)).toList();
  }

  LogReader open(LogQuery query) throws ChannelException, InterruptedException {
    ManagerChannels channels =
        managers.orElseThrow(() ->
            new Denied(
                Denied.Reason.NOT_FOUND,
                "Logs come through a cluster manager. Start 'ordinal console' with '--manager"
                    + " URL'."));
    return LogReader.open(channels, query);
  }
}
