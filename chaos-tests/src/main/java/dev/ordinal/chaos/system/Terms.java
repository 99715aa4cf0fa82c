package dev.ordinal.chaos.system;

import com.google.protobuf.ByteString;
import dev.ordinal.chaos.history.JournalEntry;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.SeenAllocation;
import dev.ordinal.chaos.history.SeenAmounts;
import dev.ordinal.chaos.history.SeenContent;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.history.Told;
import dev.ordinal.chaos.load.ClientTerms;
import dev.ordinal.chaos.load.ConditionalTerms;
import dev.ordinal.client.HistoryId;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Label;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The words of histories in those of the journal, and back. */
final class Terms {
  static final long HISTORY = 1;

  private static final String ID = "id";
  private static final Label LEASE_ENDED = new Label("cause", "lease-ended");

  private Terms() {}

  static KeyRange range(Range range) {
    return new KeyRange(key(range.from()), key(range.until()));
  }

  /** {@code transaction} as its client sends it, by the client's own code. */
  static Command.Submit submission(SeenTransaction transaction, Origin origin) {
    byte[] sent = ClientTerms.transaction(transaction, new HistoryId(HISTORY)).build().toBytes();
    return submission(sent, origin);
  }

  /** The same as a conditional transaction, see {@link ConditionalTerms#canExpress}. */
  static Command.Submit conditional(
      SeenTransaction transaction, List<SeenRow> seen, Origin origin) {
    return submission(ConditionalTerms.transaction(transaction, seen).toBytes(), origin);
  }

  private static Command.Submit submission(byte[] sent, Origin origin) {
    Command command = CommandCodec.decode(CommandCodec.submit(ByteString.copyFrom(sent)));
    if (!(command instanceof Command.Submit submission)) {
      throw new IllegalArgumentException("no transaction: " + command);
    }
    return new Command.Submit(submission.transaction().from(origin));
  }

  /** What became of each group of a transaction that took effect, as histories say it. */
  static Told.Committed committed(long order, List<GroupOutcome> groups) {
    Map<String, List<String>> placements = new TreeMap<>();
    for (GroupOutcome group : groups) {
      if (group instanceof GroupOutcome.Accepted(_, List<Placement> made)) {
        placements.putAll(pools(made));
      }
    }
    return new Told.Committed(order, groups.stream().map(Terms::way).toList(), placements);
  }

  /** By the key of each row. */
  static Map<String, List<String>> pools(List<Placement> rows) {
    Map<String, List<String>> pools = new TreeMap<>();
    rows.forEach(row -> pools.put(text(row.key()), row.pools().stream().map(Terms::text).toList()));
    return pools;
  }

  private static int way(GroupOutcome outcome) {
    return outcome instanceof GroupOutcome.Accepted(int alternative, _)
        ? alternative
        : Told.Committed.NOT_DONE;
  }

  static JournalEntry entry(JournalRecord record) {
    List<JournalEntry.Effect> effects = new ArrayList<>();
    for (Effect effect : record.effects()) {
      effects.add(new JournalEntry.Effect(text(effect.key()), content(effect.state())));
    }
    for (Label label : record.labels()) {
      if (label.name().equals(ID)) {
        return new JournalEntry(record.order(), label.value(), effects);
      }
    }
    String id = record.labels().contains(LEASE_ENDED) ? JournalEntry.ENDED : JournalEntry.UNSIGNED;
    return new JournalEntry(record.order(), id, effects);
  }

  static List<SeenRow> rows(List<Row> rows) {
    return rows.stream().map(Terms::row).toList();
  }

  private static SeenRow row(Row row) {
    SeenContent content = content(row.version().state());
    if (content == null) {
      throw new IllegalArgumentException("a row of nothing: " + row);
    }
    return new SeenRow(text(row.key()), content, row.version().order());
  }

  private static @Nullable SeenContent content(KeyState state) {
    return switch (state) {
      case KeyState.Stored(Value value, List<Allocation> held) ->
          SeenContent.of(text(value.bytes()), held.stream().map(Terms::allocation).toList());
      case KeyState.Counter(long value, Bounds bounds) ->
          new SeenContent.Counter(value, bounds.low(), bounds.high());
      case KeyState.Pool(var pool) ->
          new SeenContent.Pool(
              SeenAmounts.of(pool.capacity().byName()),
              SeenAmounts.of(pool.used().byName()),
              pool.allocations(),
              pool.isClosed());
      case KeyState.Deleted() -> null;
    };
  }

  private static SeenAllocation allocation(Allocation held) {
    return new SeenAllocation(text(held.pool()), SeenAmounts.of(held.amounts().byName()));
  }

  static Key key(String key) {
    return Key.wrap(key.getBytes(StandardCharsets.ISO_8859_1));
  }

  private static String text(Key key) {
    return text(key.bytes());
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
