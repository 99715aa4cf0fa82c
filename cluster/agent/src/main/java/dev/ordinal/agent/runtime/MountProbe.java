package dev.ordinal.agent.runtime;

import dev.ordinal.common.Host;
import dev.ordinal.manager.network.DeadMount;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a check that a dead server can block for good. Each runs on a thread of its own, and none
 * begins while another is blocked. For one thread, which never blocks here.
 */
final class MountProbe {
  /** A slower check counts as failed until it ends. */
  static final Duration PATIENCE = Duration.ofMinutes(1);

  static final Finding SILENT = Finding.broken(DeadMount.SILENT);

  private static final Duration RETRY = Duration.ofSeconds(5);

  /** Each client of a file server has its own back-off, so they notice its return so far apart. */
  private static final Duration RECOVERY = Duration.ofMinutes(2);

  private final Host host;
  private final Callable<Finding> check;
  private final Duration pause;
  private final Runnable onResult;
  private @Nullable CompletableFuture<Finding> latest;
  private long begunNanos;
  private OptionalLong brokenNanos = OptionalLong.empty();
  private volatile Optional<Finding> finding = Optional.empty();

  MountProbe(Host host, Duration pause, Callable<Finding> check, Runnable onResult) {
    this.host = host;
    this.pause = pause;
    this.check = check;
    this.onResult = onResult;
  }

  /** Checks once. Empty: there is no result within the limit. */
  static Optional<Finding> once(Host host, Duration limit, Callable<Finding> check)
      throws InterruptedException {
    CompletableFuture<Finding> result = begin(host, check, () -> {});
    return host.await(result, limit) ? Optional.of(result.join()) : Optional.empty();
  }

  /** A virtual thread that blocks on a file would take its carrier from the whole agent. */
  private static CompletableFuture<Finding> begin(
      Host host, Callable<Finding> check, Runnable onResult) {
    CompletableFuture<Finding> result = new CompletableFuture<>();
    Host.Worker _ =
        host.start(
            "mount check",
            Thread.ofPlatform().daemon().factory(),
            () -> {
              try {
                result.complete(check.call());
              } catch (Exception failed) {
                result.complete(Finding.broken(String.valueOf(failed.getMessage())));
              }
              onResult.run();
            });
    return result;
  }

  /** Collects a result, and begins the next check if it is due. */
  void advance() {
    if (finds(Finding.State.BROKEN)) {
      brokenNanos = OptionalLong.of(host.nanoTime());
    }
    CompletableFuture<Finding> last = latest;
    Duration age = Duration.ofNanos(host.nanoTime() - begunNanos);
    if (last != null && !last.isDone()) {
      if (age.compareTo(PATIENCE) > 0) {
        finding = Optional.of(SILENT);
      }
      return;
    }
    finding = Optional.ofNullable(last).map(CompletableFuture::join);
    if (last == null || age.compareTo(finds(Finding.State.BROKEN) ? RETRY : pause) > 0) {
      begunNanos = host.nanoTime();
      latest = begin(host, check, onResult);
    }
  }

  /** Empty before the first result. Any thread may ask. */
  Optional<Finding> finding() {
    return finding;
  }

  boolean hasFailedLately() {
    return brokenNanos.isPresent()
        && host.nanoTime() - brokenNanos.getAsLong() < RECOVERY.toNanos();
  }

  boolean finds(Finding.State state) {
    return finding.filter(each -> each.is(state)).isPresent();
  }
}
