package dev.ordinal.console.page;

import dev.ordinal.common.Printable;
import dev.ordinal.console.access.Denied;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.logs.LogReader;
import dev.ordinal.manager.logs.LogSource;
import java.util.Optional;

/**
 * Follows the output of a task, a service or a job.
 *
 * @param managers empty if the console knows no cluster manager
 */
public record LiveLogs(Optional<ManagerChannels> managers) {
  private static final int TAIL = 200;
  private static final int LINE_LENGTH_MAX = 2_000;

  /** A line of output; its time is in milliseconds since 1970. */
  public record Line(String task, String container, LogSource source, long time, String text) {
    public static Line of(LogEntry entry) {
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
  public LogQuery query(PageRequest request) {
    return LogQuery.of(request.readableCluster(), request.required("name"))
        .withTail(TAIL)
        .following();
  }

  public LogReader open(LogQuery query) throws ChannelException, InterruptedException {
    ManagerChannels channels =
        managers.orElseThrow(() ->
            new Denied(
                Denied.Reason.NOT_FOUND,
                "Logs come through a cluster manager. Start 'ordinal console' with '--manager"
                    + " URL'."));
    return LogReader.open(channels, query);
  }
}
