package dev.ordinal.agent;

import dev.ordinal.common.Host;
import dev.ordinal.common.Mailbox;
import dev.ordinal.manager.model.TaskReport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Remembers ended tasks for a minute, as an outdated payload may still name them. A busy agent has
 * tens of thousands, so each keeps only its last report, and no thread.
 */
final class EndedTasks {
  private static final Duration REMEMBERED = Duration.ofMinutes(1);

  private final Host host;
  private final Map<String, TaskReport> byArn = new ConcurrentHashMap<>();
  private final Mailbox<End> oldestFirst;

  private record End(String arn, long nanos) {}

  EndedTasks(Host host) {
    this.host = host;
    this.oldestFirst = new Mailbox<>(host, Integer.MAX_VALUE);
  }

  void add(String arn, TaskReport last) {
    byArn.put(arn, last);
    oldestFirst.offer(new End(arn, host.nanoTime()));
  }

  Optional<TaskReport> lastReport(String arn) {
    return Optional.ofNullable(byArn.get(arn));
  }

  /** Forgets tasks until it is interrupted, and tells their ARNs. */
  void expire(Consumer<String> forgotten) throws InterruptedException {
    while (true) {
      End end = oldestFirst.take();
      Duration left = REMEMBERED.minusNanos(host.nanoTime() - end.nanos());
      if (left.isPositive()) {
        host.sleep(left);
      }
      byArn.remove(end.arn());
      forgotten.accept(end.arn());
    }
  }
}
