package dev.ordinal.server.config;

import dev.ordinal.server.net.HostPort;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * Where and how a replica serves etcd's API.
 *
 * @param listen the bind address
 * @param advertised the address in etcd's member list; null derives it from {@code listen}
 * @param txnOpsMax the most conditions, and the most operations of a branch, in one transaction
 */
public record EtcdSettings(HostPort listen, @Nullable HostPort advertised, int txnOpsMax) {
  /** etcd's default of {@code --max-txn-ops}. */
  public static final int TXN_OPS_DEFAULT = 128;

  /**
   * The URL in etcd's member list.
   *
   * @param clients the advertised client address, whose host replaces a wildcard
   */
  public String url(HostPort clients, boolean tls) {
    return (tls ? "https://" : "http://") + reachable(clients);
  }

  /** The address that clients connect to. */
  public HostPort reachable(HostPort clients) {
    if (advertised != null) {
      return advertised;
    }
    InetAddress bound = listen.socketAddress().getAddress();
    return bound != null && bound.isAnyLocalAddress() ? clients.withPort(listen.port()) : listen;
  }
}
