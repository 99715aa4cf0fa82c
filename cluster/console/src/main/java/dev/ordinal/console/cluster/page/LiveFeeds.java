package dev.ordinal.console.cluster.page;

import dev.ordinal.console.page.Feed;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.logs.LogReader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The output and the resource use of tasks. They ask for the viewer again before each event, so
 * nothing is sent after a session or a right has ended.
 */
record LiveFeeds(LiveLogs logs, LiveUsage usage) {
  /** A browser gets at most this many lines in a batch, and five batches a second. */
  private static final int LINES_MAX = 500;

  private static final Duration BATCH_PAUSE = Duration.ofMillis(200);

  /** One measurement of a task. It ends then, as a browser has few connections. */
  Feed usage(ClusterRequest request) {
    TaskUsage.Query query = usage.query(request);
    return events -> events.accept(usage.measure(query));
  }

  /** Batches of lines. */
  Feed logs(Supplier<ClusterRequest> request) {
    LogQuery query = logs.query(request.get());
    return events -> {
      try (LogReader reader = logs.open(query)) {
        for (List<LiveLogs.Line> lines = batch(reader); !lines.isEmpty(); lines = batch(reader)) {
          events.accept(logs.shown(request.get(), lines));
          Thread.sleep(BATCH_PAUSE);
        }
      }
    };
  }

  /** Waits for the first line. Empty at the end of the output. */
  private static List<LiveLogs.Line> batch(LogReader reader)
      throws IOException, InterruptedException {
    List<LiveLogs.Line> lines = new ArrayList<>();
    for (Optional<LogEntry> next = reader.next(); next.isPresent(); next = reader.next()) {
      lines.add(LiveLogs.Line.of(next.get()));
      if (lines.size() == LINES_MAX || !reader.isReady()) {
        break;
      }
    }
    return lines;
  }
}
