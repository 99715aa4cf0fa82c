package dev.ordinal.server.net;

import com.google.common.hash.Hashing;
import dev.ordinal.client.internal.tls.CertificateIdentity;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** The one name by which the store knows the holder of a certificate. */
public final class CertificateNames {
  /** The name of a node that shows no certificate. */
  public static final String NONE = "";

  /** Names of nodes are stored and sent in headers: a longer one is replaced by its hash. */
  private static final int NODE_CHARACTERS_MAX = 512;

  // Types of subject alternative names (RFC 5280, 4.2.1.6).
  private static final int DNS = 2;
  private static final int IP = 7;

  private CertificateNames() {}

  /** The common name, or else the first URI. */
  public static Optional<String> ofClient(X509Certificate certificate) {
    return CertificateIdentity.of(certificate);
  }

  /** As {@link #ofClient}, or else the first DNS name, IP address, or the whole subject. */
  public static String ofNode(X509Certificate certificate) {
    String name =
        ofClient(certificate)
            .or(() -> CertificateIdentity.alternativeName(certificate, DNS))
            .or(() -> CertificateIdentity.alternativeName(certificate, IP))
            .orElseGet(() -> "subject " + certificate.getSubjectX500Principal().getName());
    if (name.length() <= NODE_CHARACTERS_MAX) {
      return name;
    }
    return "sha256:" + Hashing.sha256().hashString(name, StandardCharsets.UTF_8);
  }

  /** The name of the node that this process has dialled; {@code session} is null in plaintext. */
  public static String ofServer(@Nullable SSLSession session) {
    try {
      return session == null ? NONE : ofNode((X509Certificate) session.getPeerCertificates()[0]);
    } catch (SSLPeerUnverifiedException e) {
      return NONE;
    }
  }
}
