package dev.ordinal.node.folder;

import dev.ordinal.server.net.HostPort;
import java.util.Optional;

/** Notices that a machine does not have the address in its settings. */
public final class LostAddress {
  private LostAddress() {}

  /** A sentence for the user; empty if the machine has its address, or finds a new one itself. */
  public static Optional<String> of(NodeSettings settings) {
    Networking networking = settings.networking();
    String host = networking.listen().orElse(settings.endpoints().host());
    if (networking.followsRoute() || new HostPort(host, 0).isLocal()) {
      return Optional.empty();
    }
    return Optional.of(
        ("this machine does not have the address %s; if it has a new one, run"
                + " 'ordinal node address HOST%s'")
            .formatted(host, networking.listen().isPresent() ? " --listen IP" : ""));
  }
}
