package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.simulation.invariant.DiskFacts;
import dev.ordinal.simulation.invariant.Oracle;
import java.util.ArrayDeque;

/**
 * Messages of one process that wait until their group of writes is durable. Their claims are
 * checked when they leave.
 */
final class Outbox {
  private final int number;
  private final int node;
  private final Oracle oracle;
  private final DiskFacts disk;
  private final Network network;
  private final ArrayDeque<Action.Send> waiting = new ArrayDeque<>();
  private long durable;
  private long reported;

  /** {@code machine}'s disk is durable through {@code group}. */
  Outbox(Machine machine, Oracle oracle, Network network, long group) {
    this.number = machine.number();
    this.node = machine.node();
    this.disk = machine.disk().facts();
    this.oracle = oracle;
    this.network = network;
    this.durable = group;
    this.reported = group;
  }

  void send(Action.Send send) {
    if (send.after() <= durable) {
      oracle.onClaim(number, send.message(), disk);
    }
    if (send.after() <= reported) {
      leave(send);
    } else {
      waiting.add(send);
    }
  }

  /**
   * The disk has {@code group}. At this moment it must confirm the claims of the messages that
   * waited for it.
   */
  void durable(long group) {
    durable = group;
    for (Action.Send send : waiting) {
      if (send.after() == group) {
        oracle.onClaim(number, send.message(), disk);
      }
    }
  }

  /** The process knows that {@code group} is durable: messages that waited for it leave. */
  void release(long group) {
    reported = Math.max(reported, group); // reports can overtake each other
    int size = waiting.size();
    for (int i = 0; i < size; i++) {
      Action.Send send = waiting.remove();
      if (send.after() <= group) {
        leave(send);
      } else {
        waiting.add(send);
      }
    }
  }

  private void leave(Action.Send send) {
    oracle.onLeave(number, send.message());
    network.send(node, send.to(), send.message());
  }
}
