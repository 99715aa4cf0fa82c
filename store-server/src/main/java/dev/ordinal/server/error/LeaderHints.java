package dev.ordinal.server.error;

import dev.ordinal.proto.store.v1.LeaderHint;
import dev.ordinal.server.net.NodeAddress;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Builds the hints that redirect clients to the leader. */
public final class LeaderHints {
  private final IntFunction<@Nullable NodeAddress> addresses;

  public LeaderHints(IntFunction<@Nullable NodeAddress> addresses) {
    this.addresses = addresses;
  }

  /**
   * The hint to {@code node}. It is empty for node 0, which means no leader, and for an unknown
   * address.
   */
  public LeaderHint hint(int node) {
    NodeAddress address = node == 0 ? null : addresses.apply(node);
    if (address == null) {
      return LeaderHint.getDefaultInstance();
    }
    return LeaderHint.newBuilder().setNode(node).setAddress(address.clients().toString()).build();
  }
}
