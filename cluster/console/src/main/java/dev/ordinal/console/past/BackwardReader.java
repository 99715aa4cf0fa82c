package dev.ordinal.console.past;

import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads the journal in batches from new to old. Records differ in size by a factor of thousands, so
 * the length of a batch follows the size of the last one. For one thread.
 */
final class BackwardReader {
  private static final int ORDERS_FIRST = 16;
  private static final int ORDERS_MAX = 1 << 15;
  private static final int SHRINK_FACTOR = 4;

  /** A batch is larger only if it has one record. */
  private static final int BYTES_MAX = 16 << 20;

  /** A change takes this without its value. It includes the row that a deletion makes us read. */
  private static final int CHANGE_BYTES = 500;

  private final OrdinalClient client;
  private long orders = ORDERS_FIRST;

  /** The records of the clusters after an order ID, the oldest first. */
  record Batch(OrderId after, List<JournalRecord> records) {}

  private static final class TooLarge extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  BackwardReader(OrdinalClient client) {
    this.client = client;
  }

  /** Reads a batch that ends with {@code through}, and starts after {@code floor} or later. */
  Batch read(long floor, OrderId through) {
    while (true) {
      try {
        return attempt(OrderId.of(Math.max(floor, through.value() - orders)), through);
      } catch (TooLarge _) {
        shrink();
      } catch (OrdinalException failure) {
        shrink(); // The batch may have taken too long, or the floor may have risen into it.
        throw failure;
      }
    }
  }

  private void shrink() {
    orders = Math.max(1, orders / SHRINK_FACTOR);
  }

  private Batch attempt(OrderId after, OrderId through) {
    List<JournalRecord> records = new ArrayList<>();
    AtomicLong bytes = new AtomicLong();
    PastReads.records(
        client,
        after,
        through,
        record -> {
          if (bytes.addAndGet(bytes(record)) > BYTES_MAX && !records.isEmpty()) {
            throw new TooLarge();
          }
          records.add(record);
        });
    if (bytes.get() < BYTES_MAX / SHRINK_FACTOR) {
      orders = Math.min(ORDERS_MAX, 2 * orders);
    }
    return new Batch(after, records);
  }

  private static long bytes(JournalRecord record) {
    return record.changes().stream()
        .mapToLong(
            change -> CHANGE_BYTES + (change.content() instanceof Value value ? value.size() : 0L))
        .sum();
  }
}
