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
 * @param answerMibMax the most that the keys and values of one message may have
 * @param version the version of etcd that the port reports. Clients choose features by it
 * @param requiresCertificate whether calls need a trusted client certificate, even without rules
 */
public record EtcdSettings(
    HostPort listen,
    @Nullable HostPort advertised,
    int txnOpsMax,
    int answerMibMax,
    String version,
    boolean requiresCertificate) {
  /** etcd's default of {@code --max-txn-ops}. */
  public static final int TXN_OPS_DEFAULT = 128;

  /** A protobuf message has less than 2 GiB. The last MiB is for what surrounds the keys. */
  public static final int ANSWER_MIB_MAX = 2_047;

  /** kubeadm 1.34 asks for 3.5.24 or later. */
  public static final String VERSION_DEFAULT = "3.5.26";

  public EtcdSettings {
    if (!version.matches("3(\\.(0|[1-9][0-9]{0,3})){2}")) {
      throw new IllegalArgumentException(
          "etcd-version must be a version of etcd 3, such as %s; was '%s'"
              .formatted(VERSION_DEFAULT, version));
    }
  }

  /** The defaults at {@code listen}. */
  public static EtcdSettings at(HostPort listen) {
    return new EtcdSettings(listen, null, TXN_OPS_DEFAULT, ANSWER_MIB_MAX, VERSION_DEFAULT, false);
  }

  public long answerBytesMax() {
    return (long) answerMibMax << 20;
  }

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
