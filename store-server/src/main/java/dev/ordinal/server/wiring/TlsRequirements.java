package dev.ordinal.server.wiring;

import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.ServerConfig;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses a start with TLS files that cannot work, and warns of those that work only for now. */
final class TlsRequirements {
  private static final Logger LOG = LoggerFactory.getLogger(TlsRequirements.class);

  private TlsRequirements() {}

  /** Throws {@link ConfigRefused} if a node that {@code hasPeers} could not connect to them. */
  static void checkPeers(ServerConfig.Tls tls, boolean hasPeers) {
    Optional<String> defect =
        Optional.ofNullable(tls.peers().credentials()).flatMap(TlsCredentials::defect);
    if (defect.isPresent() && hasPeers) {
      throw new ConfigRefused(defect.get());
    }
    defect.ifPresent(why -> LOG.warn("no other node can join this one: {}", why));
  }

  /** Throws {@link ConfigRefused} if only certificates give rights, and none can be checked. */
  static void checkClients(ServerConfig.Tls tls, boolean needsCertificates) {
    TlsCredentials credentials = tls.clients().credentials();
    if (credentials == null) {
      return;
    }
    credentials.defect().ifPresent(why -> LOG.warn("{}", why));
    if (credentials.hasAuthority()) {
      return;
    }
    String cure =
        "no authority is named: name one with --tls-ca FILE; '--tls-ca system' trusts all that Java"
            + " trusts";
    if (needsCertificates) {
      throw new ConfigRefused("this store knows its clients by their certificates, and " + cure);
    }
    LOG.warn("no client's certificate is trusted, because {}", cure);
  }
}
