package dev.ordinal.client.internal.wire;

import static dev.ordinal.proto.store.v1.Alternative.OPERATIONS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Group.ALTERNATIVES_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Group.READ_KEYS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Group.READ_RANGES_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Guard.COUNTER_AT_LEAST_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Guard.COUNTER_AT_MOST_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Guard.EXISTS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Guard.KEY_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Guard.LEASE_ALIVE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Guard.VALUE_EQUALS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Transaction.AT_LEAST_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Transaction.GROUPS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Transaction.HISTORY_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Transaction.LABELS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Transaction.MODE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Transaction.POLICY_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Transaction.READ_ORDER_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Transaction.STEPS_FIELD_NUMBER;

import com.google.common.collect.ImmutableMap;
import com.google.protobuf.ByteString;
import dev.ordinal.client.Alternative;
import dev.ordinal.client.Group;
import dev.ordinal.client.Guard;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Mode;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Value;
import dev.ordinal.proto.store.v1.Label;
import dev.ordinal.proto.store.v1.ReadKey;
import dev.ordinal.proto.store.v1.ReadRange;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a transaction as in transaction.proto, without the session's fields, which are added when
 * it is sent. It writes the same bytes as the generated messages would, but creates no objects: a
 * placement would need a dozen. Fields with default values are left out.
 */
public final class TransactionCodec {
  private final WireWriter out;

  /** The parts of a transaction outside its groups. */
  public record Header(
      HistoryId history,
      @Nullable OrderId readOrder,
      Mode mode,
      Policy policy,
      Map<String, String> labels) {
    public Header {
      labels = ImmutableMap.copyOf(labels);
    }
  }

  private TransactionCodec(WireWriter out) {
    this.out = out;
  }

  public static ByteString encode(Header header, List<Group> groups) {
    TransactionCodec codec = new TransactionCodec(new WireWriter());
    codec.write(header);
    groups.forEach(codec::write);
    header.labels().forEach(codec::writeLabel);
    return codec.out.finish();
  }

  /** Encodes a conditional transaction. */
  public static ByteString encode(
      Map<String, String> labels, List<dev.ordinal.proto.store.v1.Step> steps) {
    TransactionCodec codec = new TransactionCodec(new WireWriter());
    labels.forEach(codec::writeLabel);
    steps.forEach(step -> codec.out.bytes(STEPS_FIELD_NUMBER, step.toByteString()));
    return codec.out.finish();
  }

  /** Writes an alternative as a field of another message than a group. */
  public static void writeAlternative(WireWriter out, int field, Alternative alternative) {
    new TransactionCodec(out).write(field, alternative);
  }

  private void write(Header header) {
    if (header.readOrder() != null) {
      out.fixed64(HISTORY_FIELD_NUMBER, header.history().value());
      out.unsigned(READ_ORDER_FIELD_NUMBER, header.readOrder().value());
    }
    if (header.mode() == Mode.JOURNAL) {
      out.unsigned(MODE_FIELD_NUMBER, dev.ordinal.proto.store.v1.Mode.JOURNAL_VALUE);
    } else if (header.mode() == Mode.AFTER_PREVIOUS) {
      out.unsigned(MODE_FIELD_NUMBER, dev.ordinal.proto.store.v1.Mode.AFTER_PREVIOUS_VALUE);
    }
    if (header.policy() instanceof Policy.Incremental) {
      out.unsigned(POLICY_FIELD_NUMBER, dev.ordinal.proto.store.v1.Policy.INCREMENTAL_VALUE);
    } else if (header.policy() instanceof Policy.AtLeast atLeast) {
      out.unsigned(POLICY_FIELD_NUMBER, dev.ordinal.proto.store.v1.Policy.AT_LEAST_VALUE);
      out.unsigned(AT_LEAST_FIELD_NUMBER, atLeast.groups());
    }
  }

  private void write(Group group) {
    int begun = out.begin(GROUPS_FIELD_NUMBER);
    for (Group.ReadKey read : group.readKeys()) {
      write(read);
    }
    for (Group.ReadRange read : group.readRanges()) {
      write(read);
    }
    for (Guard guard : group.guards()) {
      write(dev.ordinal.proto.store.v1.Group.GUARDS_FIELD_NUMBER, guard);
    }
    for (Alternative alternative : group.alternatives()) {
      write(ALTERNATIVES_FIELD_NUMBER, alternative);
    }
    out.end(begun);
  }

  private void write(Group.ReadKey read) {
    int begun = out.begin(READ_KEYS_FIELD_NUMBER);
    out.key(ReadKey.KEY_FIELD_NUMBER, read.key());
    if (read.at() != null) {
      out.unsigned(ReadKey.AT_FIELD_NUMBER, read.at().value());
    }
    out.end(begun);
  }

  private void write(Group.ReadRange read) {
    int begun = out.begin(READ_RANGES_FIELD_NUMBER);
    out.key(ReadRange.START_FIELD_NUMBER, read.range().start());
    if (read.range().end() != null) {
      out.key(ReadRange.END_FIELD_NUMBER, read.range().end());
    }
    if (read.at() != null) {
      out.unsigned(ReadRange.AT_FIELD_NUMBER, read.at().value());
    }
    out.end(begun);
  }

  private void write(int field, Alternative alternative) {
    int begun = out.begin(field);
    for (Guard guard : alternative.guards()) {
      write(dev.ordinal.proto.store.v1.Alternative.GUARDS_FIELD_NUMBER, guard);
    }
    for (Operation operation : alternative.operations()) {
      int operationBegun = out.begin(OPERATIONS_FIELD_NUMBER);
      OperationCodec.write(out, operation);
      out.end(operationBegun);
    }
    out.end(begun);
  }

  private void write(int field, Guard guard) {
    int begun = out.begin(field);
    if (guard instanceof Guard.OnKey onKey) {
      out.key(KEY_FIELD_NUMBER, onKey.key());
    }
    switch (guard) {
      case Guard.LeaseAlive(long lease) -> out.unsigned(LEASE_ALIVE_FIELD_NUMBER, lease);
      case Guard.Exists _ -> out.bool(EXISTS_FIELD_NUMBER, true);
      case Guard.Absent _ -> out.bool(EXISTS_FIELD_NUMBER, false);
      case Guard.ValueEquals(_, Value value) ->
          out.bytes(VALUE_EQUALS_FIELD_NUMBER, Internals.bytes(value));
      case Guard.CounterAtLeast(_, long low) -> out.signed(COUNTER_AT_LEAST_FIELD_NUMBER, low);
      case Guard.CounterAtMost(_, long high) -> out.signed(COUNTER_AT_MOST_FIELD_NUMBER, high);
    }
    out.end(begun);
  }

  private void writeLabel(String name, String value) {
    int begun = out.begin(LABELS_FIELD_NUMBER);
    out.string(Label.NAME_FIELD_NUMBER, name);
    out.string(Label.VALUE_FIELD_NUMBER, value);
    out.end(begun);
  }
}
