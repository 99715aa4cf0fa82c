package dev.ordinal.demo.run;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs schedulers at the same time, each on its own thread. */
public final class Concurrently {
  private Concurrently() {}

  /**
   * Returns their results, in their order.
   *
   * @throws ExecutionException as soon as one fails; the others are interrupted
   */
  public static <T> List<T> run(List<Callable<T>> schedulers)
      throws InterruptedException, ExecutionException {
    try (ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().name("scheduler-", 1).factory())) {
      CompletionService<T> ended = new ExecutorCompletionService<>(threads);
      List<Future<T>> running = schedulers.stream().map(ended::submit).toList();
      try {
        for (int left = running.size(); left > 0; left--) {
          T _ = ended.take().get();
        }
      } finally {
        threads.shutdownNow();
      }
      return running.stream().map(Future::resultNow).toList();
    }
  }
}
