package dev.ordinal.cli.undo;

import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.LeasedRow;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies differences to a store, in as few transactions as the limits allow. Each key is guarded
 * by the content that it had before, so another client's write is never overwritten. Guards, unlike
 * read sets, do not expire during a long run.
 */
public final class GuardedWriter {
  /** Covers the tags, lengths and numbers of one key's guards and operations. */
  private static final int OVERHEAD_BYTES = 128;

  /** Leaves room for the labels and the session. */
  private static final int BYTES_MAX = Transaction.BYTES_MAX - (4 << 10);

  /** The rules of access, and the rows that tell the winners of an election apart. */
  private static final List<Key> INTERNAL =
      List.of(Key.of("ordinal.access/"), Key.of(ExpiringKeys.ELECTIONS));

  private final OrdinalClient client;
  private final Map<String, String> labels;
  private final Map<Key, KeyDifference> pending = new LinkedHashMap<>();
  private int operations;
  private long bytes;
  private final DifferenceCounts written = new DifferenceCounts();
  private long transactions;
  private OrderId last = OrderId.NONE;

  /** A transaction did not commit. The earlier ones stay. */
  public static final class Stopped extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable Outcome outcome;

    private Stopped(Key changed) {
      super("another client changed %s meanwhile, and its write was kept".formatted(changed));
      this.outcome = null;
    }

    private Stopped(Outcome outcome) {
      super(outcome.toString());
      this.outcome = outcome;
    }

    /** Empty if another client changed a key, which the message names. */
    public Optional<Outcome> outcome() {
      return Optional.ofNullable(outcome);
    }
  }

  /** Each transaction gets {@code labels}. */
  public GuardedWriter(OrdinalClient client, Map<String, String> labels) {
    this.client = client;
    this.labels = labels;
  }

  /** Whether {@code key} belongs to the store or its client, and must not be copied. */
  public static boolean isInternal(Key key) {
    return INTERNAL.stream().anyMatch(key::startsWith);
  }

  /** Queues a difference whose key is not pending. May commit, and throw {@link Stopped}. */
  public void add(KeyDifference difference) {
    int parts = operations(difference).size();
    long size =
        OVERHEAD_BYTES
            + 2L * parts * difference.key().toBytes().length
            + size(content(difference.before()))
            + size(content(difference.after()));
    if (operations + parts > Transaction.OPERATIONS_MAX || bytes + size > BYTES_MAX) {
      flush();
    }
    pending.put(difference.key(), difference);
    operations += parts;
    bytes += size;
  }

  boolean isPending(Key key) {
    return pending.containsKey(key);
  }

  /** Commits what is queued, or throws {@link Stopped}. */
  public void flush() {
    if (pending.isEmpty()) {
      return;
    }
    Transaction.Builder transaction = begin();
    labels.forEach(transaction::label);
    for (KeyDifference difference : pending.values()) {
      guards(difference).forEach(transaction::require);
      operations(difference).forEach(transaction::operation);
    }
    Outcome outcome = client.commit(transaction.build());
    if (!(outcome instanceof Outcome.Committed committed)) {
      Key changed =
          outcome instanceof Outcome.Refused refused && !refused.refusals().isEmpty()
              ? refused.refusals().getFirst().key()
              : null;
      throw changed == null ? new Stopped(outcome) : new Stopped(changed);
    }
    last = committed.order();
    transactions++;
    pending.values().forEach(written::count);
    pending.clear();
    operations = 0;
    bytes = 0;
  }

  /**
   * No guard covers a lease or a counter's bounds. So the keys are compared at a new snapshot, and
   * a transaction with counters conflicts with any later write to its keys.
   */
  private Transaction.Builder begin() {
    List<Key> existing =
        pending.values().stream()
            .filter(each -> each.before() != null)
            .map(KeyDifference::key)
            .toList();
    Snapshot now = client.snapshot();
    Map<Key, LeasedRow> rows = now.getAllWithLeases(existing);
    boolean hasCounters = false;
    for (KeyDifference difference : pending.values()) {
      KeyContent seen = difference.before();
      if (seen != null && !seen.isSameAs(KeyContent.of(rows.get(difference.key())))) {
        throw new Stopped(difference.key());
      }
      hasCounters |= content(seen) instanceof Counter;
    }
    return hasCounters ? Transaction.reading(now) : Transaction.blind();
  }

  private static @Nullable Content content(@Nullable KeyContent side) {
    return side == null ? null : side.content();
  }

  private static List<Guard> guards(KeyDifference difference) {
    Key key = difference.key();
    return switch (content(difference.before())) {
      case null -> List.of(Guard.absent(key));
      case Value value -> List.of(Guard.valueEquals(key, value));
      case Counter _ -> List.of();
    };
  }

  /** Neither a put nor a new counter can replace a counter, and a new counter replaces nothing. */
  private static List<Operation> operations(KeyDifference difference) {
    Key key = difference.key();
    Operation delete = Operation.delete(key);
    return switch (content(difference.after())) {
      case null -> List.of(delete);
      case Value value ->
          content(difference.before()) instanceof Counter
              ? List.of(delete, Operation.put(key, value))
              : List.of(Operation.put(key, value));
      case Counter counter ->
          difference.before() == null
              ? List.of(Operation.createCounter(key, counter))
              : List.of(delete, Operation.createCounter(key, counter));
    };
  }

  static int size(@Nullable Content content) {
    return content instanceof Value value ? value.size() : 0;
  }

  /** The differences that were committed. */
  public DifferenceCounts written() {
    return written;
  }

  public long transactions() {
    return transactions;
  }

  /** The order ID of the last transaction; {@link OrderId#NONE} before the first. */
  public OrderId last() {
    return last;
  }
}
