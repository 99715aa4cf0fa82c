package dev.ordinal.console.http;

import dev.ordinal.console.page.LiveLogs;
import dev.ordinal.console.page.LiveUsage;
import dev.ordinal.console.page.PageRequest;
import dev.ordinal.console.page.PageTable;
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
 * What the streams carry. They ask for the viewer again before each event, so nothing is sent after
 * a session or a right has ended.
 */
record LiveFeeds(PageTable pages, LiveLogs logs, LiveUsage usage) {
  private static final Duration BEAT = Duration.ofSeconds(1);

  /** A browser gets at most this many lines in a batch, and five batches a second. */
  private static final int LINES_MAX = 500;

  private static final Duration BATCH_PAUSE = Duration.ofMillis(200);

  /** The pulse of the store, once a second. */
  EventStreams.Producer pulse(Supplier<PageRequest> request) {
    return events -> {
      while (true) {
        events.accept(pages.answer("pulse", request.get()));
        Thread.sleep(BEAT);
      }
    };
  }

  /** One measurement of a task. It ends then, as a browser has few connections. */
  EventStreams.Producer usage(PageRequest request) {
    TaskUsage.Query query = usage.query(request);
    return events -> events.accept(usage.measure(query));
  }

  /** Batches of lines. */
  EventStreams.Producer logs(Supplier<PageRequest> request) {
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
