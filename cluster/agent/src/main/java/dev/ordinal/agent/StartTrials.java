package dev.ordinal.agent;

import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.HostCheck;
import dev.ordinal.agent.runtime.TimeLimit;
import dev.ordinal.common.Host;
import dev.ordinal.manager.model.MachineFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out by experiment whether the machine is to blame for a failed start. The words of an error
 * do not tell: they differ between engines, and they quote the task.
 *
 * <p>At most one trial runs for the instance, and one for each GPU. Failed starts share them.
 */
final class StartTrials {
  private static final Logger LOG = LoggerFactory.getLogger(StartTrials.class);

  /** The driver can need many seconds to wake a GPU. */
  private static final Duration TRIAL_MAX = Duration.ofMinutes(1);

  private static final Duration RETRIAL_PAUSE = Duration.ofSeconds(30);

  private final Host host;
  private final ContainerRuntime runtime;
  private final Executor threads;

  /** By the GPU that it tries. */
  private final Map<Optional<String>, Trial> latest = new HashMap<>();

  /** Why the latest trial of a GPU has failed, by its ID. */
  private final Map<String, String> failingGpus = new ConcurrentHashMap<>();

  private long begun;

  /**
   * @param number counts all trials, in the order of their beginnings
   */
  private record Trial(long number, CompletableFuture<Boolean> hasFailed) {}

  StartTrials(Host host, ContainerRuntime runtime, Executor threads) {
    this.host = host;
    this.runtime = runtime;
    this.threads = threads;
  }

  /** Judges a start with these GPUs that has just failed; null: the task is to blame. */
  @Nullable MachineFault blame(List<String> gpus) throws InterruptedException {
    long before = begun();
    if (await(hasFailed(Optional.empty(), before))) {
      return MachineFault.INSTANCE;
    }
    Map<String, CompletableFuture<Boolean>> trials = new LinkedHashMap<>();
    gpus.forEach(gpu -> trials.put(gpu, hasFailed(Optional.of(gpu), before)));
    List<String> broken = new ArrayList<>();
    for (Map.Entry<String, CompletableFuture<Boolean>> trial : trials.entrySet()) {
      if (await(trial.getValue())) {
        broken.add(trial.getKey());
      }
    }
    return broken.isEmpty() ? null : MachineFault.ofGpus(broken);
  }

  /** The same with a last trial that needs of the machine what the failed container has needed. */
  @Nullable MachineFault blame(List<String> gpus, Optional<Callable<Optional<String>>> alike)
      throws InterruptedException {
    MachineFault fault = blame(gpus);
    if (fault != null || alike.isEmpty()) {
      return fault;
    }
    Optional<String> failure = inTime(alike.get());
    failure.ifPresent(cause ->
        LOG.atWarn()
            .addKeyValue("cause", cause)
            .log("this instance fails to start a trivial container with the needs of a task"));
    return failure.isPresent() ? MachineFault.MISMATCH : null;
  }

  /** Has the machine checked for defects soon, because a start has failed. */
  void checkHost() {
    runtime.hostCheck().ifPresent(HostCheck::request);
  }

  private synchronized long begun() {
    return begun;
  }

  private boolean await(CompletableFuture<Boolean> result) throws InterruptedException {
    host.await(result);
    return result.join();
  }

  /** Only a trial that began after the first {@code before} ones can clear the machine. */
  private synchronized CompletableFuture<Boolean> hasFailed(Optional<String> gpu, long before) {
    Trial last = latest.get(gpu);
    if (last != null && last.number() > before) {
      return last.hasFailed();
    }
    if (last != null && !last.hasFailed().isDone()) {
      return last.hasFailed()
          .thenCompose(failed -> failed ? last.hasFailed() : hasFailed(gpu, before));
    }
    Trial next = new Trial(++begun, new CompletableFuture<>());
    latest.put(gpu, next);
    threads.execute(() -> run(gpu, next));
    return next.hasFailed();
  }

  private void run(Optional<String> gpu, Trial trial) {
    try {
      Optional<String> failure = failure(gpu);
      failure.ifPresent(cause ->
          LOG.atWarn()
              .addKeyValue("gpu", gpu.orElse("none"))
              .addKeyValue("cause", cause)
              .log("this instance fails to start a trivial container"));
      boolean isNew =
          gpu.isPresent()
              && failure.isPresent()
              && failingGpus.putIfAbsent(gpu.get(), "no container starts with it: " + failure.get())
                  == null;
      trial.hasFailed().complete(failure.isPresent());
      if (isNew) {
        awaitRecovery(gpu.orElseThrow());
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /** Repeats the trial, so that no task needs to find out whether the GPU works again. */
  private void awaitRecovery(String gpu) throws InterruptedException {
    do {
      host.sleep(RETRIAL_PAUSE);
    } while (failure(Optional.of(gpu)).isPresent());
    failingGpus.remove(gpu);
  }

  /** The GPUs with which no container starts, each with the reason. */
  Map<String, String> failingGpus() {
    return Map.copyOf(failingGpus);
  }

  private Optional<String> failure(Optional<String> gpu) throws InterruptedException {
    return inTime(() -> {
      Optional<String> impairment = gpu.isEmpty() ? runtime.impairment() : Optional.empty();
      return impairment.isPresent() ? impairment : runtime.tryStart(gpu);
    });
  }

  private Optional<String> inTime(Callable<Optional<String>> trial) throws InterruptedException {
    try {
      return TimeLimit.call(host, TRIAL_MAX, trial);
    } catch (TimeoutException hung) {
      return Optional.of(String.valueOf(hung.getMessage()));
    } catch (ExecutionException unforeseen) {
      LOG.atError().setCause(unforeseen).log("a trial start cannot be made");
      return Optional.empty();
    }
  }
}
