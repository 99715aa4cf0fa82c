package dev.ordinal.console.cluster.source;

import com.google.common.base.Throwables;
import dev.ordinal.console.access.Denied;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A mirror that is loaded when it is first needed, and can be dropped when nobody looks. */
final class OnDemand<T> {
  /** A request waits this long for the load; then the page says that it goes on. */
  private static final Duration WAIT = Duration.ofSeconds(10);

  private final Supplier<T> open;
  private final Consumer<T> close;
  private @Nullable CompletableFuture<T> loading;
  private volatile @Nullable String failure;

  OnDemand(Supplier<T> open, Consumer<T> close) {
    this.open = open;
    this.close = close;
  }

  /** Begins to load, unless that is done or in progress. */
  synchronized CompletableFuture<T> load() {
    if (loading == null || loading.isCompletedExceptionally()) {
      loading =
          CompletableFuture.supplyAsync(
              open, work -> Thread.ofPlatform().daemon().name("console-load").start(work));
      var _ =
          loading.whenComplete(
              (_, why) -> failure = why == null ? null : Throwables.getRootCause(why).getMessage());
    }
    return loading;
  }

  /** Waits for the load, or throws {@link Denied}. */
  T get() {
    try {
      return load().copy().orTimeout(WAIT.toMillis(), TimeUnit.MILLISECONDS).join();
    } catch (CompletionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new Denied(
          Denied.Reason.UNAVAILABLE,
          cause instanceof TimeoutException
              ? "The console is still loading the cluster."
              : "The console cannot load the cluster: " + cause.getMessage());
    }
  }

  synchronized Optional<T> ifLoaded() {
    return loading != null && loading.state() == Future.State.SUCCESS
        ? Optional.of(loading.resultNow())
        : Optional.empty();
  }

  /** Why the last load failed; empty if it did not. */
  Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  synchronized void drop() {
    if (loading != null) {
      var _ = loading.thenAccept(close);
      loading = null;
    }
  }
}
