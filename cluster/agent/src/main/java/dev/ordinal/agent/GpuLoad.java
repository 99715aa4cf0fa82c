package dev.ordinal.agent;

import dev.ordinal.agent.gpu.GpuActivity;
import dev.ordinal.agent.gpu.GpuDriver;
import dev.ordinal.common.Host;
import dev.ordinal.manager.channel.TaskUsage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Samples what each task uses of its GPUs. One sample serves all tasks. Thread-safe. */
final class GpuLoad {
  /** Samples are so close after the start of a task, so that a short one gets figures too. */
  private static final Duration PAUSE_MIN = Duration.ofSeconds(1);

  private final Host host;
  private final GpuDriver driver;
  private final GpuHealth health;
  private final List<TaskGpus> tasks = new ArrayList<>();
  private long joinedNanos;
  private CompletableFuture<Boolean> joined = new CompletableFuture<>();

  GpuLoad(Host host, GpuDriver driver, GpuHealth health) {
    this.host = host;
    this.driver = driver;
    this.health = health;
  }

  synchronized void add(TaskGpus task) {
    tasks.add(task);
    joinedNanos = host.nanoTime();
    joined.complete(true);
  }

  synchronized void remove(TaskGpus task) {
    tasks.remove(task);
  }

  /** Samples while a task has a GPU, until it is interrupted. */
  void run() throws InterruptedException {
    while (true) {
      awaitTurn();
      List<TaskGpus> present;
      synchronized (this) {
        present = List.copyOf(tasks);
      }
      if (!present.isEmpty() && health.check(TaskUsage.Samples.AGE_MAX)) {
        sample(present);
      }
    }
  }

  private void awaitTurn() throws InterruptedException {
    CompletableFuture<Boolean> next = new CompletableFuture<>();
    long pause;
    synchronized (this) {
      joined = next;
      pause = tasks.isEmpty() ? Long.MAX_VALUE : (host.nanoTime() - joinedNanos) / 2;
    }
    long least = PAUSE_MIN.toNanos();
    long more = Math.clamp(pause, least, TaskUsage.Samples.PAUSE.toNanos()) - least;
    boolean _ = more > 0 && host.await(next, Duration.ofNanos(more));
    host.sleep(PAUSE_MIN);
  }

  private void sample(List<TaskGpus> present) throws InterruptedException {
    List<GpuActivity.Memory> processes = driver.processes();
    Set<Long> all = processes.stream().map(GpuActivity.Memory::process).collect(Collectors.toSet());
    List<GpuActivity.User> users = present.stream().map(each -> each.user(all, present)).toList();
    Set<Long> strangers =
        all.stream().filter(id -> ProcessHandle.of(id).isEmpty()).collect(Collectors.toSet());
    GpuActivity activity = new GpuActivity(health.latest(), processes, strangers, List.of());
    if (users.stream().anyMatch(activity::needsLoads)) {
      activity = activity.with(driver.loads());
    }
    for (int index = 0; index < users.size(); index++) {
      activity.of(users.get(index)).ifPresent(present.get(index)::note);
    }
  }
}
