package dev.ordinal.server.auth;

import dev.ordinal.client.tls.CertificateRefused;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.server.access.IdentityRights;
import org.jspecify.annotations.Nullable;

/**
 * Who calls, as a certificate or a token proves it.
 *
 * @param untilMillis when the proof ends, on the clock of this machine
 * @param key that signed the token, if it is one
 * @param ownerId stands for {@code name} in the state, see {@link Ownership}
 * @param refusal why the certificate that it showed does not count; it is nobody then
 */
public record Principal(
    String name,
    long untilMillis,
    @Nullable TrustedKey key,
    long ownerId,
    @Nullable CertificateRefused refusal) {
  /** Who proves nothing. */
  public static final Principal NOBODY =
      new Principal(IdentityRights.EVERYBODY, Long.MAX_VALUE, null);

  /** No caller: it stands for the share that all granted leases without an owner have together. */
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

  /** Nobody, because its certificate does not count. */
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
