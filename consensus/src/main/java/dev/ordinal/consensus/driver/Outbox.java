package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Keeps each message until the group that it speaks of is durable, and gives it to the {@link
 * Coalescer} of its receiver.
 */
final class Outbox {
  private final PeerTransport transport;
  private final LongSupplier nanoClock;
  private final NavigableMap<Long, List<Action.Send>> held = new TreeMap<>();
  private long durable;

  private final Map<Integer, Coalescer> peers = new TreeMap<>();

  /** {@code durable} is the last group on the disk. */
  Outbox(PeerTransport transport, long durable, LongSupplier nanoClock) {
    this.transport = transport;
    this.durable = durable;
    this.nanoClock = nanoClock;
  }

  void send(Action.Send send) {
    if (send.after() <= durable) {
      leave(send.to(), send.message());
    } else {
      held.computeIfAbsent(send.after(), _ -> new ArrayList<>()).add(send);
    }
  }

  /** {@code group} is durable, and all before it. */
  void release(long group) {
    durable = Math.max(durable, group);
    while (!held.isEmpty() && held.firstKey() <= group) {
      held.pollFirstEntry().getValue().forEach(send -> leave(send.to(), send.message()));
    }
  }

  /** Sends what claims nothing of the disk. */
  void leave(int to, Message message) {
    peer(to).send(message, nanoClock.getAsLong());
  }

  /**
   * The peer {@code from} has the log through {@code slot} on its disk. The order of the answers
   * tells which peers are spare, because all of them may come while the leader writes its own log.
   *
   * @param needed how many peers decide a slot together with this replica
   */
  void acknowledged(int from, long slot, int needed) {
    Coalescer peer = peer(from);
    if (peer.acknowledgedThrough() == slot) {
      return;
    }
    int earlier = 0;
    for (Coalescer other : peers.values()) {
      earlier += other != peer && other.acknowledgedThrough() >= slot ? 1 : 0;
    }
    peer.acknowledged(slot, earlier >= needed);
  }

  private Coalescer peer(int node) {
    return peers.computeIfAbsent(node, to -> new Coalescer(each -> transport.send(to, each)));
  }

  /** How long until {@link #sendOverdue} has something to do. */
  long nanosUntilDue() {
    long now = nanoClock.getAsLong();
    long least = Long.MAX_VALUE;
    for (Coalescer peer : peers.values()) {
      least = Math.min(least, peer.nanosUntilDue(now));
    }
    return least;
  }

  /** Sends what has waited long enough. */
  void sendOverdue() {
    long now = nanoClock.getAsLong();
    for (Coalescer peer : peers.values()) {
      if (peer.nanosUntilDue(now) == 0) {
        peer.flush();
      }
    }
  }
}
