package dev.ordinal.client.internal.call;

import dev.ordinal.common.Printable;
import java.net.URI;
import java.net.URISyntaxException;

/** Validates addresses of the form host:port. */
public final class Address {
  private static final int PORT_MAX = 65_535;

  private Address() {}

  /**
   * Returns {@code address} without surrounding blanks.
   *
   * @throws IllegalArgumentException if it is not a valid address
   */
  public static String checked(String address) {
    String bare = address.strip();
    if (isOne(bare)) {
      return bare;
    }
    throw new IllegalArgumentException(
        "an address is host:port with a port from 1 to %d, was '%s'%s"
            .formatted(PORT_MAX, Printable.of(address), advice(bare)));
  }

  private static String advice(String address) {
    if (address.contains("://")) {
      return "; leave out everything through '://'";
    }
    return hasPort(address)
        ? "; a host is an IP address, or a name of letters, digits, '-' and '.'"
        : "";
  }

  /** Whether {@code address} is syntactically valid. */
  public static boolean isOne(String address) {
    return hasPort(address) && isHost(address.substring(0, address.lastIndexOf(':')));
  }

  private static boolean hasPort(String address) {
    int colon = address.lastIndexOf(':');
    return colon > 0 && isPort(address.substring(colon + 1));
  }

  /** Whether {@code host} is a loopback name or address, without a DNS lookup. */
  static boolean isLoopback(String host) {
    return host.equals("localhost")
        || host.matches("127(\\.\\d{1,3}){3}")
        || host.matches("\\[?::1]?");
  }

  /** gRPC accepts the same hosts as this URI constructor, and throws for others. */
  private static boolean isHost(String host) {
    try {
      String read = new URI(null, null, host, PORT_MAX, null, null, null).getHost();
      return host.equals(read) || ("[" + host + "]").equals(read);
    } catch (URISyntaxException e) {
      return false;
    }
  }

  private static boolean isPort(String text) {
    if (text.isEmpty() || text.length() > 5 || !text.chars().allMatch(c -> c >= '0' && c <= '9')) {
      return false;
    }
    int port = Integer.parseInt(text);
    return port >= 1 && port <= PORT_MAX;
  }
}
