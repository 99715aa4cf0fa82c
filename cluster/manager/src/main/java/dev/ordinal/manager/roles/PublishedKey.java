package dev.ordinal.manager.roles;

import com.nimbusds.jose.jwk.ECKey;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Moment;
import java.text.ParseException;
import java.time.Instant;
import java.util.Objects;

/**
 * The row of a key that verifies the tokens of tasks.
 *
 * @param jwk its public part
 * @param salt goes into the secret keys of sessions, so that a request does not reveal them
 * @param expiresAt no token that it has signed is valid after this
 */
record PublishedKey(String id, String jwk, String salt, Moment expiresAt) {
  static final Shelf<PublishedKey> SHELF = new Shelf<>("role-keys", PublishedKey.class);

  PublishedKey {
    Objects.requireNonNull(id, "id");
    Objects.requireNonNull(salt, "salt");
    Objects.requireNonNull(expiresAt, "expiresAt");
    ECKey _ = parse(jwk);
  }

  ECKey publicKey() {
    return parse(jwk);
  }

  private static ECKey parse(String jwk) {
    try {
      return ECKey.parse(jwk).toPublicJWK();
    } catch (ParseException malformed) {
      throw new IllegalArgumentException("jwk is no EC key", malformed);
    }
  }

  boolean hasExpired(Instant now) {
    return expiresAt.millis() <= now.toEpochMilli();
  }
}
