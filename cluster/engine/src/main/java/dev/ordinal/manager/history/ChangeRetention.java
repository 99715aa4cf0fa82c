package dev.ordinal.manager.history;

import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.manager.catalog.ChangeRecord;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Documents;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Deletes the records of who did what when they are too old or too many. One row for each kind
 * counts their bytes, so each record is read only twice. Any number of managers may do this.
 */
public final class ChangeRetention {
  public static final Duration KEPT = Duration.ofDays(90);

  /** A record is counted after this time, when no older one is still on its way. */
  private static final Duration SETTLED = Duration.ofMinutes(2);

  private static final int ROWS_AT_ONCE = 2_000;
  private static final int STEPS_MAX = 200;

  /**
   * Changes get this part of the archive's bound. Shells and refusals each get this part of that.
   */
  private static final int DIVISOR = 16;

  private final ClusterStore store;
  private final Map<ChangeRecord.Kind, Long> bytes = new ConcurrentHashMap<>();

  /** The bytes of the records before a time. */
  record Size(long untilMillis, long bytes) {}

  public ChangeRetention(ClusterStore store) {
    this.store = store;
  }

  /** Returns the size of the counted records after the last run. */
  public long bytes(ChangeRecord.Kind kind) {
    return bytes.getOrDefault(kind, 0L);
  }

  /** Counts the new records, and deletes the old ones. */
  public void run() {
    // The time of the last commit keeps one wrong clock from deleting the records.
    long latest =
        store.client().timeline().retained().latest().time().map(Instant::toEpochMilli).orElse(0L);
    run(
        Math.min(store.host().clock().millis(), latest + SETTLED.toMillis()),
        ArchiveLimit.of(store.latest()).effectiveBytes(store.client()));
  }

  /** The same at a time, and with this bound of the archive. */
  public void run(long nowMillis, long archiveBytes) {
    for (ChangeRecord.Kind kind : ChangeRecord.Kind.values()) {
      long bound = archiveBytes / (kind == ChangeRecord.Kind.CHANGE ? DIVISOR : DIVISOR * DIVISOR);
      boolean hasMore = true;
      for (int step = 0; hasMore && step < STEPS_MAX; step++) {
        hasMore = step(kind, nowMillis, bound);
      }
    }
  }

  /** Returns whether more may be due. */
  private boolean step(ChangeRecord.Kind kind, long nowMillis, long bound) {
    Snapshot seen = store.client().snapshot();
    long settled = nowMillis - SETTLED.toMillis();
    // A count from the future comes from a wrong clock, and would leave new records out.
    Size before =
        seen.get(kind.sizeKey())
            .flatMap(row -> store.latest().documents().tryRead(row, Size.class))
            .filter(size -> size.untilMillis <= nowMillis)
            .orElse(new Size(0, 0));
    long until = Math.max(before.untilMillis, settled);
    long total =
        before.bytes
            + rows(seen, kind, before.untilMillis, until).mapToLong(ChangeRetention::size).sum();
    Transaction.Builder transaction =
        Transaction.reading(seen.history(), seen.order()).read(kind.sizeKey());
    long expiry = nowMillis - KEPT.toMillis();
    Key youngest = kind.range(expiry, Long.MAX_VALUE).start();
    int deleted = 0;
    for (Row row :
        rows(seen, kind, 0, total > bound ? until : expiry).limit(ROWS_AT_ONCE).toList()) {
      if (total > bound || row.key().compareTo(youngest) < 0) {
        transaction.delete(row.key());
        total = Math.max(0, total - size(row));
        deleted++;
      }
    }
    bytes.put(kind, total);
    return (deleted > 0 || total != before.bytes)
        && commit(transaction, kind, new Size(until, total))
        && deleted == ROWS_AT_ONCE;
  }

  /** A full store takes only deletions. The count goes too then, and the next step counts anew. */
  private boolean commit(Transaction.Builder deletions, ChangeRecord.Kind kind, Size size) {
    List<Operation> plain =
        deletions.build().groups().getFirst().alternatives().getFirst().operations();
    Outcome outcome =
        store.client().commit(deletions.put(kind.sizeKey(), Documents.write(size)).build());
    if (outcome instanceof Outcome.NotAccepted refusal
        && refusal.isStoreFull()
        && !plain.isEmpty()) {
      Transaction.Builder only = Transaction.blind().delete(kind.sizeKey());
      plain.forEach(only::operation);
      outcome = store.client().commit(only.build());
    }
    return outcome instanceof Outcome.Committed;
  }

  private static Stream<Row> rows(Snapshot seen, ChangeRecord.Kind kind, long from, long until) {
    return from < until ? seen.scan(kind.range(from, until), ROWS_AT_ONCE) : Stream.empty();
  }

  private static long size(Row row) {
    return (long) row.key().toBytes().length
        + (row.content() instanceof Value value ? value.size() : 0);
  }
}
