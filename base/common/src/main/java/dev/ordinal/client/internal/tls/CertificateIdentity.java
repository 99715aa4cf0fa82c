package dev.ordinal.client.internal.tls;

import com.google.common.collect.Lists;
import java.net.URI;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** The identity that a certificate gives its holder in the access rules. */
public final class CertificateIdentity {
  /** The type of a subject alternative name that is a URI (RFC 5280, 4.2.1.6). */
  private static final int URI = 6;

  private CertificateIdentity() {}

  /** The common name, or else the first URI. */
  public static Optional<String> of(X509Certificate certificate) {
    return commonName(certificate).or(() -> alternativeName(certificate, URI));
  }

  /** The first subject alternative name of a type (RFC 5280, 4.2.1.6). */
  public static Optional<String> alternativeName(X509Certificate certificate, int type) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names == null
          ? Optional.empty()
          : names.stream()
              .filter(name -> name.get(0).equals(type))
              .map(name -> String.valueOf(name.get(1)))
              .findFirst();
    } catch (CertificateParsingException unreadable) {
      return Optional.empty();
    }
  }

  private static Optional<String> commonName(X509Certificate certificate) {
    try {
      LdapName subject = new LdapName(certificate.getSubjectX500Principal().getName());
      for (Rdn part : Lists.reverse(subject.getRdns())) {
        Attribute common = part.toAttributes().get("CN");
        if (common != null && common.get() instanceof String name && !name.isEmpty()) {
          return Optional.of(name);
        }
      }
      return Optional.empty();
    } catch (NamingException unreadable) {
      return Optional.empty();
    }
  }
}
