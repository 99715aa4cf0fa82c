package dev.ordinal.chaos.system;

import dev.ordinal.placer.Placer;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Client;
import dev.ordinal.placer.request.Request;
import dev.ordinal.simulation.conditions.Chance;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;

/** One stream between a client and a placer. It keeps the order of messages until it breaks. */
final class PlacerStream {
  /** As {@code PlaceFrame} in placement.proto. */
  record Frame(SortedMap<Long, Request> calls, List<Long> withdrawals, List<Answer> undos) {}

  /** As {@code PlaceReply}. */
  record Reply(List<Answer> answers, List<Client.Turn> turns, long answeredThrough) {}

  final Client.Name name;
  final Placer.Return from;

  /** Those that have reached the leader. */
  final Deque<Frame> frames = new ArrayDeque<>();

  private final RunContext context;
  private final Chance chance;
  private final Consumer<Reply> client;
  private long lastArrivalAtLeader;
  private long lastArrivalAtClient;
  private boolean hasEndedAtLeader;
  private boolean hasEndedAtClient;

  PlacerStream(
      Client.Name name,
      Placer.Return from,
      RunContext context,
      Chance chance,
      Consumer<Reply> client) {
    this.name = name;
    this.from = from;
    this.context = context;
    this.chance = chance;
    this.client = client;
  }

  void toLeader(Runnable arrival) {
    lastArrivalAtLeader = travel(lastArrivalAtLeader, arrival);
  }

  void send(Frame frame) {
    toLeader(() -> frames.add(frame));
  }

  void send(Reply reply) {
    lastArrivalAtClient =
        travel(
            lastArrivalAtClient,
            () -> {
              if (!hasEndedAtClient && !hasEndedAtLeader) {
                client.accept(reply);
              }
            });
  }

  private long travel(long lastArrival, Runnable arrival) {
    long now = context.gateway().now();
    long at = Math.max(lastArrival + 1, now + context.travel(chance));
    context.gateway().after(at - now, arrival);
    return at;
  }

  /** The client gives it up. The leader learns of that later, or never. */
  void leave() {
    hasEndedAtClient = true;
    if (isNoticed()) {
      toLeader(() -> hasEndedAtLeader = true);
    }
  }

  /** The leader ends it, and the replies that are under way are lost. */
  void end() {
    hasEndedAtLeader = true;
    if (isNoticed()) {
      context.gateway().after(context.travel(chance), () -> hasEndedAtClient = true);
    }
  }

  private boolean isNoticed() {
    return context.gateway().isCalm() || !chance.oneIn(4);
  }

  boolean hasEndedAtLeader() {
    return hasEndedAtLeader;
  }

  boolean hasEndedAtClient() {
    return hasEndedAtClient;
  }
}
