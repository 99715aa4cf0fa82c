package dev.ordinal.server.net;

import org.jspecify.annotations.Nullable;

/**
 * The peer address and the client address of one replica. Configurations in the log carry its text,
 * {@code PEERHOST:PORT/CLIENTHOST:PORT}.
 */
public record NodeAddress(HostPort peers, HostPort clients) {
  /** Throws {@link IllegalArgumentException} if {@code text} is malformed. */
  public static NodeAddress parse(String text) {
    String[] sides = text.strip().split("/", -1);
    if (sides.length != 2) {
      throw new IllegalArgumentException(
          "'%s' is not PEERHOST:PORT/CLIENTHOST:PORT".formatted(text));
    }
    return new NodeAddress(HostPort.parse(sides[0]), HostPort.parse(sides[1]));
  }

  /** As {@link #parse}, but returns null if {@code text} is malformed. */
  public static @Nullable NodeAddress parseOrNull(String text) {
    try {
      return parse(text);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** This address; throws as {@link HostPort#requireDiallable} does, for both of its sides. */
  public NodeAddress requireDiallable() {
    return new NodeAddress(peers.requireDiallable(), clients.requireDiallable());
  }

  @Override
  public String toString() {
    return peers + "/" + clients;
  }
}
