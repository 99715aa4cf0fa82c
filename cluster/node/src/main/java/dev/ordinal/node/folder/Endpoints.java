package dev.ordinal.node.folder;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import com.google.common.net.InternetDomainName;
import dev.ordinal.common.Printable;
import java.net.URI;
import java.util.Map;

/**
 * Where others reach a machine.
 *
 * @param host an IP address or a host name
 * @param ports a missing port has its usual number
 */
public record Endpoints(String host, Map<Port, Integer> ports) {
  private static final int PORT_MAX = 65_535;

  public Endpoints {
    ports = Map.copyOf(ports);
    requireHost(host);
    ports.forEach((port, number) -> {
      if (number < 1 || number > PORT_MAX) {
        throw new IllegalArgumentException(
            "the port '%s' must be from 1 to %d, not %d".formatted(port, PORT_MAX, number));
      }
    });
  }

  static void requireHost(String host) {
    if (!isDiallable(host)) {
      throw new IllegalArgumentException(
          "'%s' is no address of a machine; give an IP address or a host name, without a port"
              .formatted(Printable.of(host)));
    }
  }

  private static boolean isDiallable(String host) {
    return host.matches("[A-Za-z0-9.:-]+")
        && (InetAddresses.isInetAddress(host)
            ? !InetAddresses.forString(host).isAnyLocalAddress()
            : InternetDomainName.isValid(host));
  }

  /** The same ports at another host. */
  public Endpoints at(String other) {
    return new Endpoints(other, ports);
  }

  public int port(Port port) {
    return ports.getOrDefault(port, port.usual());
  }

  /** Returns {@code HOST:PORT}. */
  public String address(Port port) {
    return HostAndPort.fromParts(host, port(port)).toString();
  }

  /** Returns {@code PEERS/CLIENTS}, as the store names a member. */
  public String replicaAddress() {
    return address(Port.PEERS) + "/" + address(Port.CLIENTS);
  }

  public URI url(Port port) {
    return URI.create("https://" + address(port));
  }
}
