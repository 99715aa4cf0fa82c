package dev.ordinal.agent;

import dev.ordinal.agent.gpu.GpuChecks;
import dev.ordinal.agent.gpu.GpuDriver;
import dev.ordinal.agent.gpu.GpuInventory;
import dev.ordinal.agent.gpu.GpuVerdicts;
import dev.ordinal.common.Host;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the GPUs regularly and on request. One query serves all who wait. Thread-safe. */
final class GpuHealth {
  private static final Logger LOG = LoggerFactory.getLogger(GpuHealth.class);
  private static final Duration PAUSE = Duration.ofSeconds(10);

  /** A driver that owes an answer for so long is not slow any more. */
  private static final Duration HUNG_AFTER = Duration.ofMinutes(5);

  private final Host host;
  private final GpuDriver driver;
  private final List<String> ids;
  private final GpuVerdicts verdicts;

  private GpuInventory latest = GpuInventory.SILENT;
  private boolean isCurrent;
  private Optional<String> doubt = Optional.empty();
  private SortedMap<String, String> logged = new TreeMap<>();
  private long begun;
  private long finished;

  /** Since when the driver owes an answer. */
  private OptionalLong owedNanos = OptionalLong.empty();

  private CompletableFuture<Boolean> requested = new CompletableFuture<>();
  private CompletableFuture<Boolean> checked = new CompletableFuture<>();

  GpuHealth(Host host, List<String> ids, GpuChecks checks) {
    this.host = host;
    this.driver = checks.driver();
    this.ids = ids;
    this.verdicts = new GpuVerdicts(ids);
    note(checks.atStart());
  }

  /** Checks until it is interrupted. */
  void run() throws InterruptedException {
    while (true) {
      CompletableFuture<Boolean> next = begin();
      note(driver.survey(ids));
      boolean _ = host.await(next, PAUSE);
    }
  }

  private synchronized CompletableFuture<Boolean> begin() {
    begun++;
    owedNanos = OptionalLong.of(owedNanos.orElse(host.nanoTime()));
    requested = new CompletableFuture<>();
    return requested;
  }

  private synchronized void note(GpuInventory found) {
    finished = begun;
    verdicts.note(found, host.nanoTime());
    if (found.state() != GpuInventory.State.SILENT) {
      owedNanos = OptionalLong.empty();
    }
    isCurrent = found.isConclusive();
    if (isCurrent) {
      latest = found;
    }
    log(found);
    CompletableFuture<Boolean> over = checked;
    checked = new CompletableFuture<>();
    over.complete(true);
  }

  private void log(GpuInventory found) {
    Optional<String> before = doubt;
    doubt =
        found.isConclusive()
            ? Optional.of("the GPU driver warns: " + found.complaint())
                .filter(_ -> found.state() == GpuInventory.State.WARNED)
            : Optional.of("the GPUs cannot be checked: " + found.complaint());
    doubt
        .filter(_ -> !doubt.equals(before))
        .ifPresent(text -> LOG.atWarn().addKeyValue("cause", text).log("a GPU check has failed"));
    SortedMap<String, String> now = verdicts.exclusions();
    for (String id : ids) {
      String why = now.get(id);
      if (why != null && !why.equals(logged.get(id))) {
        LOG.atWarn().addKeyValue("gpu", id).addKeyValue("cause", why).log("a GPU gets no tasks");
      } else if (why == null && logged.containsKey(id)) {
        LOG.atInfo().addKeyValue("gpu", id).log("a GPU can run tasks again");
      }
    }
    logged = now;
  }

  /**
   * Waits for a check that begins after this call, unless the driver has been silent for longer
   * than {@code patience} already. So a driver that hangs delays only the first callers.
   *
   * @return whether {@link #latest} is from such a check
   */
  boolean check(Duration patience) throws InterruptedException {
    long wanted;
    long deadline;
    synchronized (this) {
      wanted = begun + 1;
      long now = host.nanoTime();
      deadline = now - owedNanos.orElse(now) > patience.toNanos() ? now : now + patience.toNanos();
      requested.complete(true);
    }
    while (true) {
      CompletableFuture<Boolean> next;
      synchronized (this) {
        if (finished >= wanted) {
          return isCurrent;
        }
        next = checked;
      }
      long left = deadline - host.nanoTime();
      if (left <= 0 || !host.await(next, Duration.ofNanos(left))) {
        return false;
      }
    }
  }

  /** Notes that a task has failed on these GPUs, which counts only if the driver hangs. */
  synchronized void suspect(List<String> used) {
    long now = host.nanoTime();
    if (now - owedNanos.orElse(now) > HUNG_AFTER.toNanos()) {
      verdicts.noteHang(used, now);
    }
  }

  /** Completes when the next check has ended. */
  synchronized CompletableFuture<Boolean> nextCheck() {
    return checked;
  }

  /** The last answer that said anything. */
  synchronized GpuInventory latest() {
    return latest;
  }

  /** What an operator should know although it excludes no GPU. */
  synchronized Optional<String> doubt() {
    return doubt;
  }

  /** See {@link GpuVerdicts#faults}. */
  synchronized SortedMap<String, String> faults(List<String> asked) {
    return verdicts.faults(asked);
  }

  /** See {@link GpuVerdicts#fatalFaults}. */
  synchronized SortedMap<String, String> fatalFaults(List<String> asked) {
    return verdicts.fatalFaults(asked);
  }

  /** See {@link GpuVerdicts#losses}. */
  synchronized SortedMap<String, String> losses(List<String> asked) {
    return verdicts.losses(asked);
  }

  /** See {@link GpuVerdicts#exclusions}. */
  synchronized SortedMap<String, String> exclusions() {
    return verdicts.exclusions();
  }
}
