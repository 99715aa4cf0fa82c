package dev.ordinal.agent;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.common.Host;
import dev.ordinal.common.Mailbox;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.ReportBatch;
import dev.ordinal.manager.usage.TaskTotals;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Sends the reports of all tasks. A report of an idle agent leaves at once. Those that come during
 * a call share the next one. The queue is bounded by the callers, who all wait.
 */
final class ReportSender {
  private static final Logger LOG = LoggerFactory.getLogger(ReportSender.class);

  /** Counts reports, containers and ports. It keeps a call far below a manager's limit of 1 MiB. */
  private static final int PARTS_MAX = 256;

  /** A busy agent waits this long between two calls, as a commit costs more than a report. */
  private static final Duration BUSY_PAUSE = Duration.ofMillis(20);

  private static final int BUSY_TASKS = 4;

  /** A call to a manager that hangs holds back the reports of other tasks only this long. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private final Host host;
  private final String cluster;
  private final Manager manager;
  private final Consumer<Workers.Job> threads;
  private final Function<String, Optional<TaskTotals>> totals;
  private final Mailbox<Sender> waiting;

  /** Calls an operation until a manager answers it, or refuses it for good. */
  interface Manager {
    JsonNode call(String operation, Object body) throws InterruptedException;
  }

  /**
   * A task that has reports.
   *
   * @param unsent completes with those that its batch has not delivered
   */
  private record Sender(
      String task,
      Supplier<List<TaskReport>> reports,
      CompletableFuture<List<TaskReport>> unsent) {}

  private record Taken(Sender sender, List<TaskReport> reports) {}

  private record Single(String cluster, @JsonUnwrapped ReportBatch.Entry report) {}

  /** {@code totals} finds what the ended task with an ARN has used. */
  ReportSender(
      Host host,
      String cluster,
      Manager manager,
      Consumer<Workers.Job> threads,
      Function<String, Optional<TaskTotals>> totals) {
    this.totals = totals;
    this.host = host;
    this.cluster = cluster;
    this.manager = manager;
    this.threads = threads;
    this.waiting = new Mailbox<>(host, Integer.MAX_VALUE);
  }

  /** See {@link Outbox.Reporter}. A task whose reports fail repeats them alone. */
  void send(String task, Supplier<List<TaskReport>> reports) throws InterruptedException {
    CompletableFuture<List<TaskReport>> unsent = new CompletableFuture<>();
    waiting.offer(new Sender(task, reports, unsent));
    host.await(unsent);
    for (TaskReport report : unsent.join()) {
      try {
        JsonNode _ =
            manager.call("SubmitTaskStateChange", new Single(cluster, entry(task, report)));
      } catch (EcsException refused) {
        LOG.atWarn().addKeyValue("task", task).setCause(refused).log("a report was refused");
      }
    }
  }

  private ReportBatch.Entry entry(String task, TaskReport report) {
    return new ReportBatch.Entry(
        task,
        report,
        report.status() == TaskStatus.STOPPED ? totals.apply(task).orElse(null) : null);
  }

  /** Forms batches until it is interrupted. */
  void run() throws InterruptedException {
    while (true) {
      Deque<Sender> due = new ArrayDeque<>(List.of(waiting.take()));
      due.addAll(waiting.drain());
      boolean isBusy = due.size() >= BUSY_TASKS;
      Sender last = due.getLast();
      while (!due.isEmpty()) {
        List<Taken> batch = takeBatch(due);
        threads.accept(() -> deliver(batch));
      }
      boolean _ = host.await(last.unsent(), PATIENCE);
      if (isBusy) {
        host.sleep(BUSY_PAUSE);
      }
    }
  }

  private static List<Taken> takeBatch(Deque<Sender> due) {
    List<Taken> batch = new ArrayList<>();
    int parts = 0;
    while (!due.isEmpty() && parts < PARTS_MAX) {
      Sender sender = due.remove();
      List<TaskReport> reports = sender.reports().get();
      batch.add(new Taken(sender, reports));
      for (TaskReport report : reports) {
        parts +=
            1
                + report.containers().stream()
                    .mapToInt(each -> 1 + each.networkBindings().size())
                    .sum();
      }
    }
    return batch;
  }

  private void deliver(List<Taken> batch) throws InterruptedException {
    List<ReportBatch.Entry> entries = new ArrayList<>();
    for (Taken each : batch) {
      each.reports().forEach(report -> entries.add(entry(each.sender().task(), report)));
    }
    Predicate<String> hasFailed = submit(entries);
    for (Taken each : batch) {
      each.sender()
          .unsent()
          .complete(hasFailed.test(each.sender().task()) ? each.reports() : List.of());
    }
  }

  /** Returns which tasks have failed. */
  private Predicate<String> submit(List<ReportBatch.Entry> entries) throws InterruptedException {
    try {
      JsonNode answer = manager.call(ReportBatch.OPERATION, new ReportBatch(cluster, entries));
      return answer.path("failed").valueStream().map(JsonNode::asString).toList()::contains;
    } catch (EcsException refused) {
      LOG.atDebug().setCause(refused).log("a batch of reports was refused");
      return _ -> true;
    }
  }
}
