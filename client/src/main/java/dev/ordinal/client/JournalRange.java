package dev.ordinal.client;

import com.google.common.base.Throwables;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;

/**
 * A finite part of the journal: the records after {@code after}, through {@code through}.
 *
 * @param prefixes selects records and changes as in {@link OrdinalClient#subscribe}; empty: all
 */
public record JournalRange(OrderId after, OrderId through, List<Key> prefixes) {
  public JournalRange {
    prefixes = List.copyOf(prefixes);
  }

  /**
   * Passes each record to {@code reader}, in order, and returns after the last one. The reader runs
   * on another thread, and never after this method has returned or thrown. What it throws ends the
   * call, and is thrown here; a checked exception is wrapped.
   *
   * @throws OrdinalException if the records are not retained, the caller lacks the right {@code
   *     subscribe}, {@code timeout} passes, the thread is interrupted, or the client is closed
   */
  public void forEach(
      OrdinalClient client, Duration timeout, BiConsumer<JournalRecord, RecordStamp> reader) {
    if (!after.isBefore(through)) {
      return;
    }
    CompletableFuture<Boolean> done =
        client instanceof StoreClient own
            ? own.promiseUntilClosed()
            : Promise.on(client.host(), () -> {});
    Reading reading = new Reading(done, through, reader);
    // Without an end, the replica would send megabytes of later records before it is cancelled.
    Subscription subscription =
        client instanceof StoreClient own
            ? own.subscribe(
                new RecordTail.Span(HistoryId.ANY, after, through, false), prefixes, reading)
            : client.subscribe(after, prefixes, reading);
    try {
      done.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failure) {
      Throwables.throwIfUnchecked(Objects.requireNonNull(failure.getCause()));
      throw OrdinalException.of(failure);
    } catch (InterruptedException e) {
      throw OrdinalException.interrupted(e);
    } catch (TimeoutException e) {
      throw new OrdinalException(
          OrdinalException.Kind.TIMED_OUT,
          "the records after order ID %s through %s did not arrive within %d s"
              .formatted(after, through, timeout.toSeconds()));
    } finally {
      subscription.close();
      reading.awaitReader();
    }
  }

  private static final class Reading implements Subscription.StampedHandler {
    private final CompletableFuture<Boolean> done;
    private final OrderId through;
    private final BiConsumer<JournalRecord, RecordStamp> reader;

    Reading(
        CompletableFuture<Boolean> done,
        OrderId through,
        BiConsumer<JournalRecord, RecordStamp> reader) {
      this.done = done;
      this.through = through;
      this.reader = reader;
    }

    @Override
    public synchronized void onRecord(JournalRecord record, RecordStamp stamp) {
      try {
        if (!done.isDone() && !through.isBefore(record.order())) {
          reader.accept(record, stamp);
        }
        onProgress(record.order());
      } catch (Throwable failure) {
        done.completeExceptionally(failure);
      }
    }

    @Override
    public void onProgress(OrderId order) {
      if (!order.isBefore(through)) {
        done.complete(true);
      }
    }

    @Override
    public void onEnd(OrdinalException cause) {
      done.completeExceptionally(cause);
    }

    /** Returns once no call of the reader is in progress. */
    synchronized void awaitReader() {
      done.complete(false);
    }
  }
}
