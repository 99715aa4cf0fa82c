package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.JournalEntry;
import dev.ordinal.chaos.history.Option;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.SeenChange;
import dev.ordinal.chaos.history.SeenContent;
import dev.ordinal.chaos.history.SeenGuard;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.SeenTenure;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.history.Told;
import dev.ordinal.client.Alternative;
import dev.ordinal.client.Change;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Group;
import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.Guard;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Policy;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.TransactionView;
import dev.ordinal.client.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The words of histories in those of the Java client, and back. */
public final class ClientTerms {
  static final String ID = "id";
  private static final String CAUSE = "cause";

  private ClientTerms() {}

  /**
   * Starts {@code transaction} as its client sends it, who has read in {@code history}. A key that
   * is read and written counts as read because it is written: so it is not listed.
   */
  public static Transaction.Builder transaction(SeenTransaction transaction, HistoryId history) {
    SeenChange.Gang gang = transaction.gang();
    return (gang == null ? plain(transaction, history) : gang(gang)).label(ID, transaction.id());
  }

  private static Transaction.Builder gang(SeenChange.Gang gang) {
    Transaction.Builder builder = Transaction.blind().policy(Policy.atLeast(gang.least()));
    for (List<Option> member : gang.members()) {
      List<Alternative> ways = member.stream().map(ClientTerms::alternative).toList();
      builder.group(new Group(List.of(), List.of(), List.of(), ways));
    }
    return builder;
  }

  private static Alternative alternative(Option option) {
    return new Alternative(
        option.conditions().stream().map(ClientTerms::guard).toList(),
        option.changes().stream().map(change -> operation(change).asBlind()).toList());
  }

  private static Transaction.Builder plain(SeenTransaction transaction, HistoryId history) {
    Reading reading = transaction.reading();
    List<Range> read = reading == null ? List.of() : reading.ranges();
    Transaction.Builder builder =
        reading == null
            ? Transaction.blind()
            : Transaction.reading(history, OrderId.of(reading.order()));
    List<Range> written = transaction.changes().stream().map(ClientTerms::written).toList();
    for (Range range : read) {
      if (!written.contains(range)) {
        var _ = range.isOneKey() ? builder.read(key(range.from())) : builder.read(range(range));
      }
    }
    transaction.conditions().forEach(condition -> builder.require(guard(condition)));
    transaction.changes().forEach(change -> builder.operation(blindUnlessRead(change, reading)));
    return builder;
  }

  /** Adds the guards and changes of {@code transaction} to the view that has served its reads. */
  static void write(SeenTransaction transaction, TransactionView view) {
    view.label(ID, transaction.id());
    transaction.conditions().forEach(condition -> view.require(guard(condition)));
    for (SeenChange change : transaction.changes()) {
      view.operation(blindUnlessRead(change, transaction.reading()));
    }
  }

  private static Operation blindUnlessRead(SeenChange change, @Nullable Reading reading) {
    boolean isRead = reading != null && reading.ranges().contains(written(change));
    return isRead ? operation(change) : operation(change).asBlind();
  }

  private static Range written(SeenChange change) {
    return switch (change) {
      case SeenChange.Put(String key, _) -> Range.of(key);
      case SeenChange.Attach(String key, _, _) -> Range.of(key);
      case SeenChange.Delete(Range range) -> range;
      case SeenChange.Create(String key, _) -> Range.of(key);
      case SeenChange.Add(String key, _) -> Range.of(key);
      case SeenChange.Claim(String key, _, _) -> Range.of(key);
      case SeenChange.OnPools onPools -> Range.of(onPools.key());
      case SeenChange.Gang _ -> throw new IllegalArgumentException("beside something: " + change);
    };
  }

  private static Guard guard(SeenGuard condition) {
    return switch (condition) {
      case SeenGuard.Exists(String key) -> Guard.exists(key(key));
      case SeenGuard.Absent(String key) -> Guard.absent(key(key));
    };
  }

  static Operation operation(SeenChange change) {
    return switch (change) {
      case SeenChange.Put(String key, String text) -> Operation.put(key(key), value(text));
      case SeenChange.Attach(String key, String text, SeenTenure tenure) ->
          Operation.put(key(key), value(text), tenure(tenure));
      case SeenChange.Delete(Range range) ->
          range.isOneKey()
              ? Operation.delete(key(range.from()))
              : Operation.deleteRange(range(range));
      case SeenChange.Create(String key, SeenContent.Counter(long value, long low, long high)) ->
          Operation.createCounter(key(key), new Counter(value, low, high));
      case SeenChange.Add(String key, long delta) -> Operation.add(key(key), delta);
      case SeenChange.Claim(String key, long delta, long lease) ->
          new Operation.Claim(key(key), delta, lease);
      case SeenChange.OnPools onPools -> PoolTerms.operation(onPools);
      case SeenChange.Gang _ -> throw new IllegalArgumentException("beside something: " + change);
    };
  }

  static Tenure tenure(SeenTenure tenure) {
    return switch (tenure) {
      case SeenTenure.Leased(long lease) -> new Tenure.Leased(lease);
      case SeenTenure.Limited(long time) -> Tenure.limited(Duration.ofNanos(time));
    };
  }

  /** An outcome that only a wrong load can have is thrown. */
  static Told told(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Committed committed ->
          new Told.Committed(
              committed.order().value(),
              committed.groups().stream().map(ClientTerms::way).toList(),
              PoolTerms.placements(committed));
      case Outcome.Refused(_, OrderId currentOrder) -> new Told.Refused(currentOrder.value());
      case Outcome.TooOld _, Outcome.OutOfRange _, Outcome.NotAccepted _ -> new Told.Dropped();
      case Outcome.Unknown _ -> new Told.Unknown();
      case Outcome.Invalid(String reason) -> throw new IllegalArgumentException(reason);
    };
  }

  private static int way(GroupOutcome outcome) {
    return outcome instanceof GroupOutcome.Accepted(int alternative)
        ? alternative
        : Told.Committed.NOT_DONE;
  }

  /** What {@code view} shows of {@code ranges}, which may overlap. */
  static List<SeenRow> rows(ReadView view, List<Range> ranges) {
    NavigableMap<String, SeenRow> rows = new TreeMap<>();
    Consumer<Row> add = row -> rows.put(text(row.key()), row(row));
    List<Key> keys =
        ranges.stream().filter(Range::isOneKey).map(range -> key(range.from())).toList();
    view.getAll(keys).values().forEach(add);
    for (Range range : ranges) {
      if (!range.isOneKey()) {
        try (Stream<Row> found = view.scan(range(range))) {
          found.forEach(add);
        }
      }
    }
    return new ArrayList<>(rows.values());
  }

  static SeenRow row(Row row) {
    return new SeenRow(text(row.key()), content(row), row.modifiedAt().value());
  }

  static JournalEntry entry(JournalRecord record) {
    String stranger =
        record.labels().containsKey(CAUSE) ? JournalEntry.ENDED : JournalEntry.UNSIGNED;
    return new JournalEntry(
        record.order().value(),
        record.labels().getOrDefault(ID, stranger),
        record.changes().stream().map(ClientTerms::effect).toList());
  }

  private static JournalEntry.Effect effect(Change change) {
    Row row = change.row();
    return new JournalEntry.Effect(text(change.key()), row == null ? null : content(row));
  }

  private static SeenContent content(Row row) {
    return switch (row.content()) {
      case Value _ when row.isPool() -> PoolTerms.content(row.pool());
      case Value value -> SeenContent.of(text(value.toBytes()), PoolTerms.held(row));
      case Counter counter ->
          new SeenContent.Counter(counter.value(), counter.low(), counter.high());
    };
  }

  /** No key is empty: the first possible one begins every range that has no lower limit. */
  static KeyRange range(Range range) {
    return KeyRange.between(key(range.from().isEmpty() ? "\0" : range.from()), key(range.until()));
  }

  static Key key(String text) {
    return Key.of(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  static Value value(String text) {
    return Value.of(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  static String text(Key key) {
    return text(key.toBytes());
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
