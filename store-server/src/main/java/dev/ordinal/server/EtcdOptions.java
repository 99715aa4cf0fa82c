package dev.ordinal.server;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.EtcdSettings;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a server for etcd's API. */
final class EtcdOptions {
  private static final String OFF = "off";

  @Option(
      names = "--listen-etcd",
      paramLabel = "HOST:PORT|off",
      description = "The address that serves etcd's v3 API, as gRPC and as JSON.")
  private String listenEtcd = OFF;

  @Option(
      names = "--advertise-etcd",
      paramLabel = "HOST:PORT",
      description =
          "The address in etcd's member list. By default the address of --listen-etcd, with the"
              + " advertised client host in place of 0.0.0.0.")
  private @Nullable String advertiseEtcd;

  @Within(min = 1, max = 2_048)
  @Option(
      names = "--etcd-max-txn-ops",
      paramLabel = "N",
      description = "The most operations in a transaction of etcd's API, as etcd's --max-txn-ops.")
  private int etcdTxnOpsMax = EtcdSettings.TXN_OPS_DEFAULT;

  @Within(min = 4, max = EtcdSettings.ANSWER_MIB_MAX)
  @Option(
      names = "--etcd-max-answer-mib",
      paramLabel = "MIB",
      converter = Grammar.Mebibytes.class,
      description =
          "The largest answer of etcd's API, and the most events of one revision for a watch."
              + " The replica's memory does not depend on it.")
  private int answerMibMax = EtcdSettings.ANSWER_MIB_MAX;

  @Option(
      names = "--etcd-version",
      paramLabel = "VERSION",
      description =
          "The version of etcd to report, for programs that ask for a newer one. It changes"
              + " no behaviour.")
  private String version = EtcdSettings.VERSION_DEFAULT;

  @Option(
      names = "--etcd-client-cert-auth",
      description =
          "Refuse calls of etcd's API without a trusted client certificate, even while access"
              + " control is off.")
  private boolean requiresCertificate;

  /** Null if the API is off. {@code clients} is the encryption of its port. */
  @Nullable EtcdSettings read(Encryption clients) {
    if (listenEtcd.equals(OFF)) {
      if (advertiseEtcd != null || requiresCertificate) {
        String option = requiresCertificate ? "etcd-client-cert-auth" : "advertise-etcd";
        throw new ConfigRefused(option + " has no effect without listen-etcd: give both");
      }
      return null;
    }
    TlsCredentials credentials = clients.credentials();
    if (requiresCertificate && (credentials == null || !credentials.hasAuthority())) {
      throw new ConfigRefused(
          "etcd-client-cert-auth needs TLS and an authority: give tls-cert and tls-ca");
    }
    return new EtcdSettings(
        HostPort.parse(listenEtcd),
        advertiseEtcd == null ? null : HostPort.parse(advertiseEtcd),
        etcdTxnOpsMax,
        answerMibMax,
        version,
        requiresCertificate);
  }
}
