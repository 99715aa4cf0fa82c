package dev.ordinal.manager.network;

/** How the path from one machine to another fails. */
public enum PathFault {
  SILENT,
  LOSES_LARGE_PACKETS,
  NOT_FORWARDED;

  /** Says what the probes have found, and the likely cause. */
  public String explain(ClusterNetwork network) {
    return switch (this) {
      case SILENT ->
          ("no probe is answered. Probably a firewall drops UDP port %d,"
                  + " or an ordinal.address is wrong.")
              .formatted(network.port());
      case LOSES_LARGE_PACKETS ->
          "small packets arrive, but full-size ones do not. Probably the path has a smaller MTU;"
              + " lower it with 'ordinal cluster network --mtu'.";
      case NOT_FORWARDED ->
          "the machine answers, but its tasks do not. Probably its firewall drops forwarded"
              + " packets, or net.ipv4.ip_forward is 0.";
    };
  }
}
