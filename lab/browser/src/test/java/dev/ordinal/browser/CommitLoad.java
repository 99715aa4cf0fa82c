package dev.ordinal.browser;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Commits as fast as the store allows, while a few tasks a second start and stop. */
final class CommitLoad implements AutoCloseable {
  private static final int IN_FLIGHT = 256;
  private static final int KEYS = 10_000;
  private static final long CHURN_MILLIS = 200;

  private final OrdinalClient client;
  private final Ecs ecs;

  CommitLoad(List<String> store, Ecs ecs) {
    this.client = OrdinalClient.connect(store);
    this.ecs = ecs;
  }

  /** Runs for so long, and returns the commits a second. */
  double rate(Duration time) throws InterruptedException {
    long first = client.snapshot().order().value();
    long start = System.nanoTime();
    Semaphore free = new Semaphore(IN_FLIGHT);
    try (ScheduledExecutorService churn = Executors.newSingleThreadScheduledExecutor()) {
      var _ =
          churn.scheduleWithFixedDelay(this::replaceATask, 0, CHURN_MILLIS, TimeUnit.MILLISECONDS);
      for (long i = 0; System.nanoTime() - start < time.toNanos(); i++) {
        free.acquire();
        Transaction put =
            Transaction.blind().put(Key.of("load/" + i % KEYS), Value.of("x")).build();
        var _ = client.commitAsync(put).thenRun(free::release);
      }
      free.acquire(IN_FLIGHT);
      return (client.snapshot().order().value() - first) * 1e9 / (System.nanoTime() - start);
    }
  }

  private void replaceATask() {
    try {
      String task =
          ecs.call("RunTask", Map.of("taskDefinition", "app")).at("/tasks/0/taskArn").asString();
      var _ = ecs.call("StopTask", Map.of("task", task));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
