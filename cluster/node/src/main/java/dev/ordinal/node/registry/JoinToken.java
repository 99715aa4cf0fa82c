package dev.ordinal.node.registry;

import com.google.common.hash.Hashing;
import dev.ordinal.client.internal.tls.Pem;
import dev.ordinal.node.folder.Role;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets machines join. It states its role and expiry itself, and its secret authenticates them.
 *
 * @param pin the {@link #pinOf hash} of the cluster's authority
 */
public record JoinToken(Role role, String id, Instant expiry, String pin, String secret) {
  private static final Pattern FORM =
      Pattern.compile(
          "(server|worker)\\.([0-9a-f]{8})\\.([0-9]{1,12})\\.([\\w-]{43})\\.([\\w-]{43})");

  /** An error never quotes {@code text}, which may be most of a secret. */
  public static JoinToken parse(String text) {
    Matcher parts = FORM.matcher(text.strip());
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "the token is malformed; copy the whole of it from 'ordinal node token create'");
    }
    return new JoinToken(
        Role.valueOf(parts.group(1).toUpperCase(Locale.ROOT)),
        parts.group(2),
        Instant.ofEpochSecond(Long.parseLong(parts.group(3))),
        parts.group(4),
        parts.group(5));
  }

  /** The SHA-256 of all certificates in {@code authority}, so that nobody can add one. */
  public static String pinOf(Pem authority) {
    var hash = Hashing.sha256().newHasher();
    try {
      for (var certificate : authority.certificates()) {
        hash.putBytes(certificate.getEncoded());
      }
    } catch (CertificateException e) {
      throw new IllegalArgumentException(authority.file() + " is damaged: " + e.getMessage(), e);
    }
    return ClusterKey.encode(hash.hash().asBytes());
  }

  /** The whole token, with its secret. */
  public String text() {
    return String.join(
        ".", role.toString(), id, Long.toString(expiry.getEpochSecond()), pin, secret);
  }

  @Override
  public String toString() {
    return "token " + id;
  }
}
