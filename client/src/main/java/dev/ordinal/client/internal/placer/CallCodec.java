package dev.ordinal.client.internal.placer;

import static dev.ordinal.proto.store.v1.Demand.AMOUNTS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Demand.DISTINCT_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Demand.EXCLUSIVE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Demand.POOLS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.MachineList.KEYS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.MachineList.NUMBER_FIELD_NUMBER;

import com.google.protobuf.ByteString;
import dev.ordinal.client.Affinity;
import dev.ordinal.client.Alternative;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.MachineDemand;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Strategy;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.internal.wire.OperationCodec;
import dev.ordinal.client.internal.wire.TransactionCodec;
import dev.ordinal.client.internal.wire.WireWriter;
import dev.ordinal.proto.store.v1.Needs;
import dev.ordinal.proto.store.v1.PlaceCall;
import dev.ordinal.proto.store.v1.PlaceTask;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the calls of one stream as in placement.proto, without creating messages. It knows the
 * lists of machines that the stream remembers.
 */
final class CallCodec {
  /** It leaves space for a full frame of other calls. */
  private static final int CALL_BYTES_MAX = 2 * Transaction.BYTES_MAX;

  private static final int LISTS_MAX = 64;

  /** A shorter list is sent each time, so that it displaces no long one. */
  private static final int REMEMBERED_KEYS_MIN = 17;

  private static final long NANOS_A_MILLI = 1_000_000;

  /** The number of each list, the least recently used first. */
  private final SequencedMap<MachineList, Integer> lists = new LinkedHashMap<>(16, 0.75f, true);

  /** The numbers in the present call, each of which must keep one meaning there. */
  private final BitSet numbersInCall = new BitSet();

  /**
   * The message {@code PlaceCall}, which the caller must send.
   *
   * @throws IllegalArgumentException if it is too large
   */
  ByteString encode(SentCall sent, long nowNanos) {
    try {
      ByteString encoded = write(sent, nowNanos);
      if (encoded.size() > CALL_BYTES_MAX) {
        throw new IllegalArgumentException(
            "a call has at most %d bytes, this one %d; send smaller values, or name fewer machines"
                .formatted(CALL_BYTES_MAX, encoded.size()));
      }
      if (encoded.size() > Frame.BYTES_FULL) {
        CallParts.check(encoded);
      }
      return encoded;
    } catch (IllegalArgumentException e) {
      lists.clear(); // The stream will not get the lists of this call.
      throw e;
    }
  }

  private ByteString write(SentCall sent, long nowNanos) {
    PlacementCall call = sent.call;
    numbersInCall.clear();
    WireWriter out = new WireWriter();
    out.unsigned(PlaceCall.ID_FIELD_NUMBER, sent.id);
    List<Choice> choices = call.choices();
    for (int i = 0; i < call.tasks().size(); i++) {
      writeTask(out, call.tasks().get(i), choices.isEmpty() ? null : choices.get(i));
    }
    long nanosLeft = call.nanosLeft(nowNanos);
    if (nanosLeft > 0) {
      out.unsigned(PlaceCall.WAIT_MILLIS_FIELD_NUMBER, Math.ceilDiv(nanosLeft, NANOS_A_MILLI));
    }
    PlacementWait wait = call.waiting();
    if (wait.priority() != 0) {
      out.signed(PlaceCall.PRIORITY_FIELD_NUMBER, wait.priority());
    }
    if (wait.reservations().isPresent()) {
      out.key(PlaceCall.RESERVATION_PREFIX_FIELD_NUMBER, wait.reservations().get());
    }
    if (call.affinity() instanceof Affinity(boolean isTogether, String label)) {
      out.string(
          isTogether ? PlaceCall.TOGETHER_FIELD_NUMBER : PlaceCall.APART_FIELD_NUMBER, label);
    }
    if (sent.turn != null) {
      out.unsigned(PlaceCall.TURN_FIELD_NUMBER, sent.turn);
    }
    return out.finish();
  }

  private void writeTask(WireWriter out, Task task, @Nullable Choice choice) {
    int begun = out.begin(PlaceCall.TASKS_FIELD_NUMBER);
    out.key(PlaceTask.KEY_FIELD_NUMBER, task.key());
    out.bytes(PlaceTask.VALUE_FIELD_NUMBER, Internals.bytes(task.value()));
    if (task.isValueTemplate()) {
      out.bool(PlaceTask.VALUE_IS_TEMPLATE_FIELD_NUMBER, true);
    }
    writeUnlessEmpty(out, PlaceTask.ROW_PREFIX_FIELD_NUMBER, task.rowPrefix());
    switch (task.tenure()) {
      case Tenure.Forever _ -> {}
      case Tenure.Leased(long lease) -> out.unsigned(PlaceTask.LEASE_FIELD_NUMBER, lease);
      case Tenure.Limited(long millis) -> out.unsigned(PlaceTask.TTL_MILLIS_FIELD_NUMBER, millis);
    }
    writeNeeds(out, task, choice == null ? task.machines() : choice.allowed());
    if (!task.guards().isEmpty() || !task.writes().isEmpty()) {
      TransactionCodec.writeAlternative(
          out, PlaceTask.WRITES_FIELD_NUMBER, new Alternative(task.guards(), task.writes()));
    }
    if (choice != null) {
      choice.preferred().forEach(machine -> out.key(PlaceTask.PREFERRED_FIELD_NUMBER, machine));
    }
    out.end(begun);
  }

  private void writeNeeds(WireWriter out, Task task, @Nullable MachineList machines) {
    int begun = out.begin(PlaceTask.NEEDS_FIELD_NUMBER);
    writeUnlessEmpty(out, Needs.SIZE_FIELD_NUMBER, task.size().toString());
    writeUnlessEmpty(out, Needs.SELECTOR_FIELD_NUMBER, task.selector());
    Strategy strategy = task.strategy();
    switch (strategy.kind()) {
      case RANDOM -> {}
      case PACK -> out.unsigned(Needs.STRATEGY_FIELD_NUMBER, Needs.Strategy.PACK_VALUE);
      case SPREAD -> out.unsigned(Needs.STRATEGY_FIELD_NUMBER, Needs.Strategy.SPREAD_VALUE);
    }
    writeUnlessEmpty(out, Needs.DIMENSION_FIELD_NUMBER, strategy.dimension());
    writeUnlessEmpty(out, Needs.OVER_FIELD_NUMBER, strategy.label());
    OperationCodec.writeDemands(out, Needs.ALSO_FIELD_NUMBER, task.sharedDemands());
    for (MachineDemand demand : task.machineDemands()) {
      writeDemand(out, demand);
    }
    if (machines != null) {
      writeMachines(out, machines);
    }
    out.end(begun);
  }

  private static void writeDemand(WireWriter out, MachineDemand demand) {
    int begun = out.begin(Needs.ON_MACHINE_FIELD_NUMBER);
    writeUnlessEmpty(out, AMOUNTS_FIELD_NUMBER, demand.amounts().toString());
    demand.templates().forEach(template -> out.string(POOLS_FIELD_NUMBER, template));
    if (demand.count() != 1) {
      out.unsigned(DISTINCT_FIELD_NUMBER, demand.count());
    }
    if (demand.isExclusive()) {
      out.bool(EXCLUSIVE_FIELD_NUMBER, true);
    }
    out.end(begun);
  }

  private void writeMachines(WireWriter out, MachineList machines) {
    int begun = out.begin(Needs.MACHINES_FIELD_NUMBER);
    Integer number = lists.get(machines);
    if (number == null) {
      for (Key machine : machines.keys()) {
        out.key(KEYS_FIELD_NUMBER, machine);
      }
      if (machines.keys().size() >= REMEMBERED_KEYS_MIN
          && numbersInCall.cardinality() < LISTS_MAX) {
        number = remember(machines);
      }
    }
    if (number != null) {
      numbersInCall.set(number);
      out.unsigned(NUMBER_FIELD_NUMBER, number);
    }
    out.end(begun);
  }

  private Integer remember(MachineList machines) {
    int number =
        lists.size() < LISTS_MAX
            ? lists.size() + 1
            : Objects.requireNonNull(lists.pollFirstEntry()).getValue();
    lists.put(machines, number);
    return number;
  }

  private static void writeUnlessEmpty(WireWriter out, int field, String text) {
    if (!text.isEmpty()) {
      out.string(field, text);
    }
  }
}
