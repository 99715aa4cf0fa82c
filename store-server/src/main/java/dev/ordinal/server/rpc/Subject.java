package dev.ordinal.server.rpc;

import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.server.access.IdentityRights;
import org.jspecify.annotations.Nullable;

/**
 * Who calls, as a certificate or a token proves it.
 *
 * @param untilMillis when the proof ends, on the clock of this machine
 * @param key that signed the token, if it is one
 * @param ownerId stands for {@code name} in the state, see {@link Ownership}
 */
record Subject(String name, long untilMillis, @Nullable TrustedKey key, long ownerId) {
  /** Who proves nothing. */
  static final Subject NOBODY = new Subject(IdentityRights.EVERYBODY, Long.MAX_VALUE, null);

  Subject(String name, long untilMillis, @Nullable TrustedKey key) {
    this(name, untilMillis, key, Ownership.idOf(name));
  }

  boolean isNobody() {
    return equals(NOBODY);
  }

  /** The issuer that the key of its token was added for; null: none. */
  @Nullable String issuer() {
    return key != null && key.rule().hasIssuer() ? key.rule().issuer() : null;
  }

  boolean hasExpired() {
    return untilMillis < System.currentTimeMillis();
  }
}
