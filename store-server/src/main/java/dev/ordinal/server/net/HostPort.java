package dev.ordinal.server.net;

import com.google.common.base.Throwables;
import dev.ordinal.common.ListenFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;

/**
 * A host and a port. Port 0 lets the system choose, for tests. Not every bind address can be
 * dialled: see {@link #requireDiallable}.
 */
public record HostPort(String host, int port) {
  private static final int PORT_MAX = 65_535;

  public HostPort {
    if (host.isBlank() || port < 0 || port > PORT_MAX) {
      throw new IllegalArgumentException(
          "an address is host:port with a port from 0 to 65535, not '%s:%d'".formatted(host, port));
    }
  }

  /** Reads {@code host:port} or {@code [ipv6]:port}. */
  public static HostPort parse(String text) {
    int colon = text.lastIndexOf(':');
    try {
      if (colon > 0) {
        String host = text.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
          host = host.substring(1, host.length() - 1);
        }
        return new HostPort(host, Integer.parseInt(text.substring(colon + 1)));
      }
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("'%s' is not host:port: bad port".formatted(text), e);
    }
    throw new IllegalArgumentException("'%s' is not host:port".formatted(text));
  }

  /**
   * Whether gRPC can dial it: it takes only host names that a URI can hold (RFC 2396, 3.2.2). Says
   * nothing of whether the name exists.
   */
  public boolean isDiallable() {
    try {
      return new URI(null, null, host, port, null, null, null).getHost() != null;
    } catch (URISyntaxException e) {
      return false;
    }
  }

  /**
   * Returns this address; throws {@link IllegalArgumentException} unless it {@link #isDiallable}.
   */
  public HostPort requireDiallable() {
    if (!isDiallable()) {
      throw new IllegalArgumentException(undiallable());
    }
    return this;
  }

  String undiallable() {
    return ("others cannot dial '%s': a host name has letters, digits, '-' and '.' only,"
            + " and its last label begins with a letter; choose such a name, or use the IP"
            + " address")
        .formatted(this);
  }

  public HostPort withPort(int chosen) {
    return new HostPort(host, chosen);
  }

  /** False also if the name cannot be resolved. */
  public boolean isLoopback() {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }

  /** Whether this machine has the host's address. False also if the name cannot be resolved. */
  public boolean isLocal() {
    try (Socket probe = new Socket()) {
      probe.bind(withPort(0).socketAddress());
      return true;
    } catch (IOException notHere) {
      return false;
    }
  }

  /** Says why nothing can listen here for {@code callers}, and what to do. */
  public ListenFailure listenFailure(String callers, Exception cause) {
    String advice =
        isLocal()
            ? "choose another port, or stop what uses it"
            : "name an address of this machine. If a node has a new address, run"
                + " 'ordinal node address HOST'";
    return new ListenFailure(
        "cannot listen on %s for %s: %s; %s"
            .formatted(this, callers, Throwables.getRootCause(cause).getMessage(), advice),
        cause);
  }

  public InetSocketAddress socketAddress() {
    return new InetSocketAddress(host, port);
  }

  @Override
  public String toString() {
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
  }
}
