package dev.ordinal.node.folder;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import dev.ordinal.common.Printable;
import java.util.List;
import java.util.Optional;

/**
 * How a machine's addresses differ from the one that it publishes.
 *
 * @param listen the IP address that a server listens on; empty: the published one
 * @param tlsNames further names and addresses in a server's certificate
 * @param followsRoute whether a worker that has lost its address publishes its new one
 */
public record Networking(Optional<String> listen, List<String> tlsNames, boolean followsRoute) {
  public static final Networking PLAIN = new Networking(Optional.empty(), List.of(), false);

  public Networking {
    tlsNames = List.copyOf(tlsNames);
    tlsNames.forEach(Endpoints::requireHost);
    if (listen.isPresent() && !InetAddresses.isInetAddress(listen.get())) {
      throw new IllegalArgumentException(
          "listen must be an IP address, such as 0.0.0.0, not '%s'"
              .formatted(Printable.of(listen.get())));
    }
  }

  /** Refuses what has no effect on a machine in this role. */
  public void requireFor(Role role) {
    if (role == Role.WORKER && (listen.isPresent() || !tlsNames.isEmpty())) {
      throw new IllegalArgumentException("listen and tls-name are for servers; leave them out");
    } else if (role == Role.SERVER && followsRoute) {
      throw new IllegalArgumentException("follow-route is for workers; leave it out");
    }
  }

  /** Where a server with these endpoints listens. */
  public HostAndPort listener(Endpoints published, Port port) {
    return HostAndPort.fromParts(listen.orElse(published.host()), published.port(port));
  }
}
