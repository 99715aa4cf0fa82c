package dev.ordinal.server.peer;

import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.server.membership.Claim;
import dev.ordinal.server.net.NodeAddress;

/**
 * A connected node that is not a member. It waits to be admitted or added, or was removed.
 *
 * @param name in its certificate; empty without TLS
 */
public record Guest(int node, Incarnation incarnation, NodeAddress address, String name) {
  public Claim claim() {
    return new Claim(node, incarnation, name);
  }
}
