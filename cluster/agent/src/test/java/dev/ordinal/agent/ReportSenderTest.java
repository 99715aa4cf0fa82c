package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.common.Host;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.ReportBatch;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ReportSenderTest {
  private static final List<TaskReport> LIFE =
      List.of(
          new TaskReport(TaskStatus.RUNNING, null, List.of()),
          new TaskReport(TaskStatus.STOPPED, null, List.of()));

  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final List<Integer> batchSizes = new CopyOnWriteArrayList<>();
  private final List<String> singles = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    threads.forEach(Thread::interrupt);
  }

  private void spawn(Workers.Job job) {
    threads.add(
        Thread.startVirtualThread(() -> {
          try {
            job.run();
          } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
          }
        }));
  }

  /** Sends the reports of tasks that all wait before the first call. */
  private ReportSender send(int tasks, Supplier<List<String>> failed) throws InterruptedException {
    ReportSender sender =
        new ReportSender(
            Host.system(),
            "default",
            (_, body) -> answer(body, failed),
            this::spawn,
            _ -> Optional.empty());
    IntStream.range(0, tasks).forEach(id -> spawn(() -> sender.send("t" + id, () -> LIFE)));
    List<Thread> callers = List.copyOf(threads);
    await().until(() -> callers.stream().allMatch(each -> each.getState() == Thread.State.WAITING));
    spawn(sender::run);
    for (Thread caller : callers) {
      caller.join();
    }
    return sender;
  }

  private JsonNode answer(Object body, Supplier<List<String>> failed) {
    if (body instanceof ReportBatch batch) {
      batchSizes.add(batch.reports().size());
      return JsonMapper.shared().valueToTree(new ReportBatch.Answer(failed.get()));
    }
    JsonNode report = JsonMapper.shared().valueToTree(body);
    singles.add(report.path("task").asString() + " " + report.path("status").asString());
    return report;
  }

  @Test
  void waitingReportsShareCallsOfBoundedSize() throws InterruptedException {
    send(150, List::of);

    assertThat(batchSizes).containsExactlyInAnyOrder(256, 44);
    assertThat(singles).isEmpty();
  }

  @Test
  void onlyAFailedTaskRepeatsItsReports() throws InterruptedException {
    send(3, () -> List.of("t1"));

    assertThat(singles).containsExactly("t1 RUNNING", "t1 STOPPED");
  }

  @Test
  void theReportsOfARefusedBatchGoSingly() throws InterruptedException {
    send(
        1,
        () -> {
          throw new EcsException(EcsException.Kind.CLIENT, "refused");
        });

    assertThat(batchSizes).hasSize(1);
    assertThat(singles).containsExactly("t0 RUNNING", "t0 STOPPED");
  }
}
