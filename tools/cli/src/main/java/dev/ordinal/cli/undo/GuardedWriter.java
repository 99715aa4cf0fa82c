package dev.ordinal.cli.undo;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies differences to a store, in as few transactions as the limits allow. Each key is guarded
 * by the content that it had before, so another client's write is kept; {@link #ATTEMPTS_MAX} has
 * the one exception. Guards, unlike read sets, do not expire during a long run.
 */
public final class GuardedWriter {
  /**
   * A change of a pool conflicts with other clients' allocations, which do not matter to it and may
   * never pause. So the last attempt compares its pools, and then changes them blindly.
   */
  private static final int ATTEMPTS_MAX = 8;

  /** Leaves space for the labels and the session. */
  private static final int BYTES_MAX = Transaction.BYTES_MAX - (4 << 10);

  /** The rules of access, and the rows that tell the winners of an election apart. */
  private static final List<Key> INTERNAL =
      List.of(Key.of("ordinal.access/"), Key.of(ExpiringKeys.ELECTIONS));

  private final OrdinalClient client;
  private final Map<String, String> labels;

  /** What each key must hold before the queued operations. Null: it must not exist. */
  private final Map<Key, @Nullable KeyContent> expected = new LinkedHashMap<>();

  private final List<KeyWrite> writes = new ArrayList<>();
  private final List<KeyDifference> completed = new ArrayList<>();
  private final Set<Key> pools = new HashSet<>();

  /** The queued operations free and overwrite these. They exist when the guards are checked. */
  private final Set<Key> freedNames = new HashSet<>();

  private long operationCount;
  private long bytes;
  private final DifferenceCounts written = new DifferenceCounts();
  private long transactions;
  private OrderId last = OrderId.NONE;

  /** A transaction did not commit. The earlier ones stay. */
  public static final class Stopped extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable Outcome outcome;

    private Stopped(Key changed) {
      this("another client changed %s meanwhile, and its write was kept".formatted(changed));
    }

    Stopped(String reason) {
      super(reason);
      this.outcome = null;
    }

    private Stopped(Outcome outcome) {
      super(outcome.toString());
      this.outcome = outcome;
    }

    /** Empty if the message has the reason. */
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
    addLast(new KeyWrite(difference), difference);
  }

  /** Queues the write that completes {@code whole}. */
  void addLast(KeyWrite write, KeyDifference whole) {
    addPart(write);
    completed.add(whole);
  }

  /** Queues a write after those that its key already has. */
  void addPart(KeyWrite write) {
    List<Operation> parts = write.operations();
    long size = write.bytes(parts);
    keepTogether(new Size(parts.size(), size + newPoolBytes(write)));
    Key key = write.difference().key();
    if (write.difference().before() == null && pools.contains(key) && !isPending(key)) {
      freedNames.add(key);
    }
    expect(key, write.difference().before());
    write.adjustedPools().forEach(this::expect);
    writes.add(write);
    operationCount += parts.size();
    bytes += size + newPoolBytes(write);
    pools.addAll(write.pools());
  }

  /** What writes take of a transaction's limits. */
  record Size(long operations, long bytes) {
    Size plus(Size other) {
      return new Size(operations + other.operations, bytes + other.bytes);
    }
  }

  /** The most that {@code write} can take. */
  Size sizeOf(KeyWrite write) {
    List<Operation> parts = write.operations();
    long poolBytes = write.pools().stream().mapToLong(pool -> write.planOf(pool).bytesMax()).sum();
    return new Size(parts.size(), write.bytes(parts) + poolBytes);
  }

  /** Commits what is queued, unless writes of the size {@code next} still fit beside it. */
  void keepTogether(Size next) {
    if (operationCount + next.operations > Transaction.OPERATIONS_MAX
        || bytes + next.bytes > BYTES_MAX) {
      flush();
    }
  }

  /** What the pools of {@code write} add to those that the queued operations change. */
  private long newPoolBytes(KeyWrite write) {
    return write.pools().stream()
        .filter(pool -> !pools.contains(pool))
        .mapToLong(pool -> write.planOf(pool).bytesMax())
        .sum();
  }

  private void expect(Key key, @Nullable KeyContent content) {
    if (!isPending(key)) {
      expected.put(key, content);
    }
  }

  boolean isPending(Key key) {
    return expected.containsKey(key);
  }

  /** Commits what is queued, or throws {@link Stopped}. */
  public void flush() {
    if (writes.isEmpty()) {
      return;
    }
    List<Operation> operations = operations();
    Outcome outcome = commit(operations, false);
    for (int i = 1;
        i < ATTEMPTS_MAX && changedKey(outcome).filter(pools::contains).isPresent();
        i++) {
      outcome = commit(operations, i == ATTEMPTS_MAX - 1);
    }
    if (!(outcome instanceof Outcome.Committed committed)) {
      Optional<Key> changed = changedKey(outcome);
      throw changed.isEmpty() ? new Stopped(outcome) : new Stopped(changed.get());
    }
    last = committed.order();
    transactions++;
    completed.forEach(written::count);
    completed.clear();
    expected.clear();
    writes.clear();
    operationCount = 0;
    pools.clear();
    freedNames.clear();
    bytes = 0;
  }

  private List<Operation> operations() {
    return writes.stream().flatMap(write -> write.operations().stream()).toList();
  }

  private static Optional<Key> changedKey(Outcome outcome) {
    return outcome instanceof Outcome.Refused refused
            && !refused.refusals().isEmpty()
            && refused.poolRefusal(0).isEmpty()
        ? refused.refusals().getFirst().key()
        : Optional.empty();
  }

  private Outcome commit(List<Operation> operations, boolean isLastAttempt) {
    Transaction.Builder transaction = begin();
    labels.forEach(transaction::label);
    expected.forEach((key, seen) -> {
      if (seen == null && !freedNames.contains(key)) {
        transaction.require(Guard.absent(key));
      } else if (seen != null && seen.stored().isValue() && seen.content() instanceof Value value) {
        transaction.require(Guard.valueEquals(key, value));
      }
    });
    for (Operation each : operations) {
      transaction.operation(isLastAttempt && changesPool(each) ? each.asBlind() : each);
    }
    if (!isLastAttempt) {
      // Setting one dimension or a label is blind by itself.
      operations.stream()
          .filter(this::changesPool)
          .map(Operation::key)
          .distinct()
          .forEach(transaction::read);
    }
    return client.commit(transaction.build());
  }

  private boolean changesPool(Operation operation) {
    return switch (operation) {
      case Operation.ResizePool _,
          Operation.SetCapacity _,
          Operation.LabelPool _,
          Operation.ClosePool _,
          Operation.OpenPool _ ->
          KeyContent.pool(expected.get(operation.key())) != null;
      default -> false;
    };
  }

  /**
   * No guard covers a lease, a counter's bounds, a capacity or an allocation. So the keys are
   * compared at a new snapshot, and a transaction with counters or pools conflicts with any later
   * write to its keys.
   */
  private Transaction.Builder begin() {
    List<Key> existing =
        expected.keySet().stream().filter(key -> expected.get(key) != null).toList();
    Snapshot now = client.snapshot();
    Map<Key, Row> rows = now.getAll(existing);
    boolean hasCounters = false;
    for (Key key : existing) {
      KeyContent seen = Objects.requireNonNull(expected.get(key));
      if (!seen.isWrittenAs(KeyContent.of(rows.get(key)))) {
        throw new Stopped(key);
      }
      hasCounters |= seen.content() instanceof Counter;
    }
    return hasCounters || !pools.isEmpty()
        ? Transaction.reading(now.history(), now.order())
        : Transaction.blind();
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
