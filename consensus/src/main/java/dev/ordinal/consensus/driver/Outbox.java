package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Holds each message until the group that it depends on is durable, then passes it to the {@link
 * Coalescer} of its receiver.
 */
final class Outbox {
  /**
   * Only a disk that hangs lets this many messages wait for one group. Further ones are dropped, as
   * the network might drop them.
   */
  static final int HELD_FOR_GROUP_MAX = 4_096;

  private final PeerTransport transport;
  private final LongSupplier nanoClock;
  private final NavigableMap<Long, List<Action.Send>> held = new TreeMap<>();
  private long durable;

  private final Map<Integer, Coalescer> peers = new TreeMap<>();

  /** The peers whose messages are not delayed, and how many callers ask for that. */
  private final Map<Integer, Integer> expedited = new ConcurrentHashMap<>();

  /** {@code durable} is the last group on the disk. */
  Outbox(PeerTransport transport, long durable, LongSupplier nanoClock) {
    this.transport = transport;
    this.durable = durable;
    this.nanoClock = nanoClock;
  }

  void send(Action.Send send) {
    if (send.after() <= durable) {
      sendNow(send.to(), send.message());
    } else {
      List<Action.Send> waiting = held.computeIfAbsent(send.after(), _ -> new ArrayList<>());
      if (waiting.size() < HELD_FOR_GROUP_MAX) {
        waiting.add(send);
      }
    }
  }

  /** {@code group} is durable, and all before it. */
  void release(long group) {
    durable = Math.max(durable, group);
    while (!held.isEmpty() && held.firstKey() <= group) {
      held.pollFirstEntry().getValue().forEach(send -> sendNow(send.to(), send.message()));
    }
  }

  /** Sends a message that waits for no write. */
  void sendNow(int to, Message message) {
    Coalescer peer = peer(to);
    peer.send(message, nanoClock.getAsLong());
    if (expedited.containsKey(to)) {
      peer.flush();
    }
  }

  /** See {@link ReplicaDriver#expedite}. Thread-safe. */
  Runnable expedite(int peer) {
    expedited.merge(peer, 1, Integer::sum);
    return () -> expedited.computeIfPresent(peer, (_, count) -> count == 1 ? null : count - 1);
  }

  /**
   * Records that peer {@code from} has the log through {@code slot} on disk. The order of
   * acknowledgements shows which peers are outside the quorum. The time of the decision would not,
   * because all of them may arrive during the leader's own write.
   *
   * @param needed the size of a deciding quorum, without this replica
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

  /** Sends the messages whose delay has passed. */
  void sendOverdue() {
    long now = nanoClock.getAsLong();
    for (Coalescer peer : peers.values()) {
      if (peer.nanosUntilDue(now) == 0) {
        peer.flush();
      }
    }
  }
}
