package dev.ordinal.server.auth;

import dev.ordinal.client.internal.tls.CertificateRefused;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.server.access.IdentityRights;
import org.jspecify.annotations.Nullable;

/**
 * An authenticated caller.
 *
 * @param untilMillis when its credentials expire, on this machine's clock
 * @param key the key that signed its token; null for a certificate
 * @param ownerId stands for {@code name} in the state, see {@link Ownership}
 * @param refusal why its certificate was not accepted; the caller is then anonymous
 */
public record Principal(
    String name,
    long untilMillis,
    @Nullable TrustedKey key,
    long ownerId,
    @Nullable CertificateRefused refusal) {
  /** The anonymous caller. */
  public static final Principal NOBODY =
      new Principal(IdentityRights.EVERYBODY, Long.MAX_VALUE, null);

  /** Not a caller: it holds the common share of all granted leases without an owner. */
  public static final Principal OWNERLESS =
      new Principal(
          "the pool of leases from before 'access on'",
          Long.MAX_VALUE,
          null,
          Ownership.NOBODY,
          null);

  public Principal(String name, long untilMillis, @Nullable TrustedKey key) {
    this(name, untilMillis, key, Ownership.idOf(name), null);
  }

  /** An anonymous caller whose certificate was not accepted. */
  public static Principal refused(CertificateRefused refusal) {
    return new Principal(NOBODY.name, NOBODY.untilMillis, null, NOBODY.ownerId, refusal);
  }

  public boolean isNobody() {
    return name.equals(IdentityRights.EVERYBODY);
  }

  /** The issuer that the key of its token was added for; null: none. */
  public @Nullable String issuer() {
    return key != null && key.rule().hasIssuer() ? key.rule().issuer() : null;
  }

  boolean hasExpired() {
    return untilMillis < System.currentTimeMillis();
  }
}
