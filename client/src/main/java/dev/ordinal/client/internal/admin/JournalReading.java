package dev.ordinal.client.internal.admin;

import com.google.common.base.Throwables;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.admin.JournalRange;
import dev.ordinal.client.internal.loop.Errors;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Passes the records of a finite subscription to a reader, while their caller waits. */
final class JournalReading implements Subscription.Handler {
  private final CompletableFuture<Boolean> done;
  private final JournalRange range;
  private final Consumer<JournalRecord> reader;

  /** {@code done} must fail when the client is closed. */
  JournalReading(
      CompletableFuture<Boolean> done, JournalRange range, Consumer<JournalRecord> reader) {
    this.done = done;
    this.range = range;
    this.reader = reader;
  }

  /** Waits for the last record, and closes {@code subscription}. */
  void await(Subscription subscription, Duration timeout) {
    try {
      done.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failure) {
      Throwables.throwIfUnchecked(Objects.requireNonNull(failure.getCause()));
      throw Errors.of(failure);
    } catch (InterruptedException e) {
      throw Errors.interrupted(e);
    } catch (TimeoutException e) {
      throw new OrdinalException(
          OrdinalException.Kind.TIMED_OUT,
          "the records after order ID %s through %s did not arrive within %d s"
              .formatted(range.after(), range.through(), timeout.toSeconds()));
    } finally {
      subscription.close();
      awaitReader();
    }
  }

  @Override
  public synchronized void accept(JournalRecord record) {
    try {
      if (!done.isDone() && !range.through().isBefore(record.order())) {
        reader.accept(record);
      }
      onProgress(record.order());
    } catch (Throwable failure) {
      done.completeExceptionally(failure);
    }
  }

  @Override
  public void onProgress(OrderId order) {
    if (!order.isBefore(range.through())) {
      done.complete(true);
    }
  }

  @Override
  public void onEnd(OrdinalException cause) {
    done.completeExceptionally(cause);
  }

  /** Returns once no call of the reader is in progress. */
  private synchronized void awaitReader() {
    done.complete(false);
  }
}
