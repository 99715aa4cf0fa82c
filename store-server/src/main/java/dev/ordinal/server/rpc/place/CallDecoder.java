package dev.ordinal.server.rpc.place;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.request.Affinity;
import dev.ordinal.placer.request.Ask;
import dev.ordinal.placer.request.Eligible;
import dev.ordinal.placer.request.Needs;
import dev.ordinal.placer.request.NewRow;
import dev.ordinal.placer.request.Request;
import dev.ordinal.placer.request.Selector;
import dev.ordinal.placer.request.Size;
import dev.ordinal.placer.request.Strategy;
import dev.ordinal.placer.request.Task;
import dev.ordinal.placer.request.Template;
import dev.ordinal.placer.request.Wait;
import dev.ordinal.proto.store.v1.PlaceCall;
import dev.ordinal.proto.store.v1.PlaceTask;
import dev.ordinal.proto.store.v1.Withdrawal;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.rpc.read.ReadQuery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Turns the messages of calls into requests. It throws {@link IllegalArgumentException}. */
final class CallDecoder {

  private static final long KNOWN_BYTES_MAX = 4 << 20;

  /** Most tasks repeat the needs of others. They then share one object, and decode it once. */
  private final Map<Known, Needs> known = new HashMap<>();

  private long knownBytes;

  /** {@code machines}: the list that was taken out of the message. */
  private record Known(dev.ordinal.proto.store.v1.Needs message, @Nullable Eligible machines) {}

  Request decode(PlaceCall call, MachineLists lists) {
    try {
      return decodeInOrder(call, lists);
    } catch (RuntimeException e) {
      // Later calls may refer to a list, even if this one is invalid.
      call.getTasksList().forEach(task -> lists.remember(task.getNeeds().getMachines()));
      throw e;
    }
  }

  /** A task may give a new list the number of one to which an earlier task refers. */
  private Request decodeInOrder(PlaceCall call, MachineLists lists) {
    requireKnown(call);
    if (call.getId() < 1 || call.getId() > Request.ID_MAX) {
      throw new IllegalArgumentException(
          "the ID of a call must be from 1 to %d, but was %s"
              .formatted(Request.ID_MAX, Long.toUnsignedString(call.getId())));
    }
    List<Task> tasks = new ArrayList<>(call.getTasksCount());
    int listBytes = 0;
    for (PlaceTask task : call.getTasksList()) {
      listBytes += task.getNeeds().getMachines().getSerializedSize();
      lists.remember(task.getNeeds().getMachines());
      tasks.add(task(task, lists));
    }
    Affinity affinity =
        switch (call.getAffinityCase()) {
          case TOGETHER -> new Affinity(Affinity.Kind.TOGETHER, call.getTogether());
          case APART -> new Affinity(Affinity.Kind.APART, call.getApart());
          case AFFINITY_NOT_SET -> Affinity.NONE;
        };
    Key reservations =
        call.getReservationPrefix().isEmpty() ? null : key(call.getReservationPrefix());
    Wait wait = new Wait(call.getWaitMillis(), call.getPriority(), reservations, call.getTurn());
    return new Request(tasks, affinity, wait, call.getSerializedSize() - listBytes);
  }

  private Task task(PlaceTask task, MachineLists lists) {
    requireKnown(task);
    byte[] value = task.getValue().toByteArray();
    Tenure tenure =
        switch (task.getTenureCase()) {
          case LEASE -> new Tenure.Leased(task.getLease());
          case TTL_MILLIS -> new Tenure.Limited(task.getTtlMillis());
          case TENURE_NOT_SET -> Tenure.FOREVER;
        };
    NewRow row =
        new NewRow(
            Value.wrap(value),
            task.getValueIsTemplate() ? Template.parse(value) : null,
            task.getRowPrefix().isEmpty() ? null : template(task.getRowPrefix()),
            tenure);
    List<Key> preferred =
        task.getPreferredCount() == 0
            ? List.of()
            : task.getPreferredList().stream().map(CallDecoder::key).toList();
    return new Task(
        key(task.getKey()), row, needs(task.getNeeds(), lists), writes(task), preferred);
  }

  private static Alternative writes(PlaceTask task) {
    if (task.getWrites().getSerializedSize() == 0) {
      return Task.NO_WRITES;
    }
    var transaction = dev.ordinal.proto.store.v1.Transaction.newBuilder();
    transaction.addGroupsBuilder().addAlternatives(task.getWrites());
    Command command =
        CommandCodec.decodeSent(CommandCodec.submit(transaction.build().toByteString()));
    if (command instanceof Command.Malformed malformed) {
      throw new IllegalArgumentException(malformed.reason());
    }
    return ((Command.Submit) command).transaction().groups().getFirst().alternatives().getFirst();
  }

  private Needs needs(dev.ordinal.proto.store.v1.Needs message, MachineLists lists) {
    Eligible machines = message.hasMachines() ? lists.get(message.getMachines()) : null;
    Known id =
        new Known(
            machines == null ? message : message.toBuilder().clearMachines().build(), machines);
    Needs needs = known.get(id);
    if (needs == null) {
      needs = decode(message, machines);
      knownBytes += needs.bytes();
      if (knownBytes > KNOWN_BYTES_MAX) {
        known.clear();
        knownBytes = 0;
      }
      known.put(id, needs);
    }
    return needs;
  }

  private static Needs decode(
      dev.ordinal.proto.store.v1.Needs message, @Nullable Eligible machines) {
    requireKnown(message);
    Strategy.Kind kind =
        switch (message.getStrategy()) {
          case RANDOM -> Strategy.Kind.RANDOM;
          case PACK -> Strategy.Kind.PACK;
          case SPREAD -> Strategy.Kind.SPREAD;
          case UNRECOGNIZED -> throw unknown("strategy " + message.getStrategyValue());
        };
    return new Needs(
        size(message.getSize()),
        (machines == null ? Eligible.ALL : machines)
            .matching(Selector.parse(message.getSelector())),
        new Strategy(kind, message.getDimension(), message.getOver()),
        message.getAlsoList().stream().map(demand -> ask(demand, CallDecoder::key)).toList(),
        message.getOnMachineList().stream()
            .map(demand -> ask(demand, CallDecoder::template))
            .toList());
  }

  private static <C> Ask<C> ask(
      dev.ordinal.proto.store.v1.Demand demand, Function<ByteString, C> candidate) {
    requireKnown(demand);
    if (demand.getForced() || demand.getReserving()) {
      throw new IllegalArgumentException(
          "the demand for '%s' is forced or reserving; make it ordinary, and let the call reserve"
              .formatted(size(demand.getAmounts())));
    }
    return new Ask<>(
        size(demand.getAmounts()),
        demand.getPoolsList().stream().map(candidate).toList(),
        demand.getDistinct() == 0 ? 1 : demand.getDistinct(),
        demand.getExclusive());
  }

  /** The answer that a withdrawal takes back. */
  static Answer placed(Withdrawal withdrawal) {
    List<Placement> rows =
        withdrawal.getUndo().getPlacementsList().stream()
            .map(row -> new Placement(ReadQuery.key(row.getKey()), List.of()))
            .toList();
    if (rows.isEmpty() || rows.size() > Request.TASKS_MAX || withdrawal.getUndo().getOrder() < 1) {
      throw Errors.malformed(
          "the undo of call %d must be the answer PLACED".formatted(withdrawal.getId()));
    }
    return Answer.placed(withdrawal.getId(), withdrawal.getUndo().getOrder(), rows);
  }

  private static Size size(String amounts) {
    return new Size(Amounts.of(amounts));
  }

  private static Template template(ByteString bytes) {
    return Template.parse(key(bytes).bytes());
  }

  static Key key(ByteString bytes) {
    if (bytes.size() > Limits.STANDARD.keyBytesMax()) {
      throw new IllegalArgumentException(
          new Limits.Breach("key bytes", bytes.size(), Limits.STANDARD.keyBytesMax()).toString());
    }
    return Key.wrap(bytes.toByteArray());
  }

  private static void requireKnown(Message message) {
    if (!message.getUnknownFields().isEmpty()) {
      throw unknown("field of " + message.getDescriptorForType().getName());
    }
  }

  private static IllegalArgumentException unknown(String what) {
    return new IllegalArgumentException(
        "this version of the store does not know a %s; upgrade the store before its clients"
            .formatted(what));
  }
}
