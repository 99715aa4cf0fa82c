package dev.ordinal.chaos.system;

import dev.ordinal.chaos.history.PlacerCall;
import dev.ordinal.chaos.history.SeenRequest;
import dev.ordinal.chaos.workload.PlacerWork;
import dev.ordinal.placer.Placer;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Client;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.invariant.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A client of the placer that follows placement.proto. Its streams break, and it continues them.
 */
final class PlacerClient {
  private static final long SILENCE_MILLIS_MAX = 3_000;
  private static final long WAIT_MILLIS_MAX = 3_000;

  /** Longer than the placer keeps a placement for a client that has not heard of it. */
  private static final long ABSENCE_MILLIS_MAX = 20_000;

  private static final int PENDING_MAX = 3;
  private static final int IN_LINE_MAX = 2;

  /** A call without its last answer. */
  private static final class Pending {
    final SeenRequest request;
    final long deadline;
    long turn;
    boolean isWithdrawn;

    /** The answer PLACED, if it came after the withdrawal. */
    @Nullable Answer undo;

    Pending(SeenRequest request, long deadline) {
      this.request = request;
      this.deadline = deadline;
    }

    boolean isInLine() {
      return request.tasks().getFirst().startsWith(PlacerWork.LINE);
    }
  }

  private final Client.Name name;
  private final RunContext context;
  private final Chance chance;
  private final PlacerScene scene;
  private final int stepsPerBreak;
  private final SortedMap<Long, Pending> pending = new TreeMap<>();
  private @Nullable PlacerStream stream;
  private boolean isOpen;
  private long heardAt;
  private long absentUntil;
  private long answeredThrough;
  private long lastId;

  PlacerClient(int number, RunContext context, Chance chance, PlacerScene scene) {
    this.name = new Client.Name(number, "");
    this.context = context;
    this.chance = chance;
    this.scene = scene;
    this.stepsPerBreak = chance.pick(10, 40, 400);
  }

  boolean isContent() {
    return pending.isEmpty();
  }

  void act() {
    boolean isCalm = context.gateway().isCalm();
    if (stream == null
        || stream.hasEndedAtClient()
        || context.millis() - heardAt > SILENCE_MILLIS_MAX
        || (!isCalm && chance.oneIn(stepsPerBreak))) {
      connect();
    } else if (isOpen && !isCalm) {
      call();
    }
    context.gateway().after(chance.between(1L, 2 * Conditions.TICK), this::act);
  }

  private void leave() {
    if (stream != null) {
      stream.leave();
    }
    stream = null;
    isOpen = false;
  }

  private void connect() {
    leave();
    List<Integer> leaders =
        context.gateway().nodes().stream().filter(context.gateway()::leads).toList();
    if (!leaders.isEmpty() && (context.gateway().isCalm() || context.millis() >= absentUntil)) {
      long resent =
          pending.entrySet().stream()
              .filter(each -> each.getValue().undo == null)
              .mapToLong(Map.Entry::getKey)
              .max()
              .orElse(0);
      Placer.Return from = new Placer.Return(answeredThrough, resent);
      PlacerStream opened = new PlacerStream(name, from, context, chance, this::hear);
      PlacerHost host = scene.hostAt(chance.pick(leaders));
      opened.toLeader(() -> host.open(opened));
      stream = opened;
      heardAt = context.millis();
    }
  }

  private void call() {
    long inLine = pending.values().stream().filter(Pending::isInLine).count();
    String next = name.id() + "." + (lastId + 1);
    if (inLine < IN_LINE_MAX && chance.oneIn(2)) {
      begin(PlacerWork.inLine(next));
    } else if (pending.size() - inLine < PENDING_MAX && chance.oneIn(2)) {
      begin(PlacerWork.request(next, WAIT_MILLIS_MAX, chance));
    }
  }

  private void begin(SeenRequest request) {
    long id = ++lastId;
    pending.put(id, new Pending(request, context.millis() + request.waitMillis()));
    send(List.of(id), true);
    if (PlacerWork.isToBeWithdrawn(request)) {
      long delay = chance.between(1L, chance.pick(1, 20) * Conditions.TICK);
      context.gateway().after(delay, () -> withdraw(id));
    } else if (chance.oneIn(stepsPerBreak)) {
      // The leader may be placing the call when it learns of this.
      context.gateway().after(chance.between(1L, Conditions.TICK), this::leave);
      absentUntil = context.millis() + chance.between(0L, ABSENCE_MILLIS_MAX);
    }
  }

  private void withdraw(long id) {
    Pending call = pending.get(id);
    if (call != null) {
      call.isWithdrawn = true;
      send(List.of(id), false);
    }
  }

  /** Without an open stream, the next one gets all this. */
  private void send(Collection<Long> ids, boolean withRequests) {
    if (stream == null || !isOpen) {
      return;
    }
    PlacerStream.Frame frame =
        new PlacerStream.Frame(new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
    for (long id : ids) {
      Pending call = Objects.requireNonNull(pending.get(id));
      if (call.undo != null) {
        frame.undos().add(call.undo);
        continue;
      }
      if (withRequests) {
        long waitMillis = Math.max(0, call.deadline - context.millis());
        frame.calls().put(id, PlacerTerms.request(call.request, waitMillis, call.turn));
      }
      if (call.isWithdrawn) {
        frame.withdrawals().add(id);
      }
    }
    stream.send(frame);
  }

  private void hear(PlacerStream.Reply reply) {
    heardAt = context.millis();
    if (!isOpen) {
      isOpen = true;
      send(pending.keySet(), true);
    }
    for (Client.Turn turn : reply.turns()) {
      Pending call = pending.get(turn.id());
      if (call != null) {
        call.turn = turn.turn();
        if (call.isInLine()) {
          scene.turns().queued(name, turn, call.request);
        }
      }
    }
    reply.answers().forEach(this::take);
    answeredThrough = Math.max(answeredThrough, reply.answeredThrough());
  }

  private void take(Answer answer) {
    Pending call = pending.get(answer.id());
    if (call == null) {
      throw new Violation("each call gets one answer", "%s got %s".formatted(name, answer));
    }
    if (call.isWithdrawn && answer.status() == Answer.Status.PLACED) {
      call.undo = answer;
      send(List.of(answer.id()), false);
      return;
    }
    pending.remove(answer.id());
    PlacerCall.Ending ending = PlacerTerms.ending(answer);
    if (call.undo != null && answer.status() == Answer.Status.WITHDRAWN) {
      context.recorder().saw(RareEvent.PLACEMENT_UNDONE);
    } else if (call.undo != null) {
      ending = new PlacerCall.InDoubt();
    }
    scene.ended(new PlacerCall(call.request, ending));
  }
}
