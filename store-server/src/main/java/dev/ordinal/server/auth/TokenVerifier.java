package dev.ordinal.server.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.collect.Comparators;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.ordinal.server.access.IdentityRights;
import dev.ordinal.server.access.Names;
import dev.ordinal.server.access.Rule;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Verifies signed tokens (JWT, RFC 7519) in the header {@code authorization}, and finds the
 * identity that each proves. docs/operate/tls.md lists what a token needs.
 */
public final class TokenVerifier {
  /** How far the clock of an issuer may differ from this machine's. */
  static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

  private static final String SCHEME = "Bearer ";

  /**
   * The size of the cache of verified tokens. Checking a signature takes longer than most calls.
   */
  private static final long KNOWN_BYTES_MAX = 4L << 20;

  /** About what a cached token takes beside its text. */
  private static final int KNOWN_OVERHEAD_BYTES = 512;

  private final Authorizer access;
  private final Cache<String, Known> known =
      Caffeine.newBuilder()
          .maximumWeight(KNOWN_BYTES_MAX)
          .weigher((String token, Known value) -> token.length() + value.bytes())
          .build();

  /** A verified token. It stays valid while {@code named} leads to the same key. */
  private record Known(Rule.Signer named, TrustedKey key, Principal subject) {
    int bytes() {
      return KNOWN_OVERHEAD_BYTES + named.issuer().length() + key.jwk().length();
    }
  }

  public TokenVerifier(Authorizer access) {
    this.access = access;
  }

  /** Throws {@link RequestFailure} if the token is not accepted. */
  public Principal subject(String authorization) {
    AccessPolicy policy = access.policy();
    Known token = known.getIfPresent(authorization);
    if (token == null || !token.key().equals(keyFor(token.named(), policy))) {
      token = verify(authorization, policy, Instant.now());
      known.put(authorization, token);
    }
    return token.subject();
  }

  private static Known verify(String authorization, AccessPolicy policy, Instant now) {
    SignedJWT token = parse(authorization);
    JWTClaimsSet claims = claims(token);
    String keyId = token.getHeader().getKeyID();
    if (keyId == null) {
      throw Errors.badToken("its header has no 'kid', which names the key that signed it");
    }
    Rule.Signer named = new Rule.Signer(keyId, Objects.requireNonNullElse(claims.getIssuer(), ""));
    TrustedKey key = keyFor(named, policy);
    if (key == null) {
      throw noKey(named, policy);
    }
    requireSignature(token, key);
    requireAudience(claims, key.audience());
    String identity = identity(claims, key.rule());
    Instant until = validUntil(claims, identity, now);
    return new Known(named, key, new Principal(identity, until.toEpochMilli(), key));
  }

  private static SignedJWT parse(String authorization) {
    if (!authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
      throw Errors.badToken("the header 'authorization' must be 'Bearer' and a token");
    }
    try {
      return SignedJWT.parse(authorization.substring(SCHEME.length()).trim());
    } catch (ParseException | RuntimeException e) { // the parser fails on a header of "null"
      throw Errors.badToken(
          "it is not a signed JWT (RFC 7515); unsigned, encrypted or opaque tokens do not work");
    }
  }

  private static JWTClaimsSet claims(SignedJWT token) {
    try {
      return token.getJWTClaimsSet();
    } catch (ParseException e) {
      throw Errors.badToken(
          "its claims cannot be read: " + Names.quoted(String.valueOf(e.getMessage())));
    }
  }

  /** The issuer's own key of this name, or else the one for any issuer. */
  private static @Nullable TrustedKey keyFor(Rule.Signer named, AccessPolicy policy) {
    TrustedKey own = policy.keys().get(named);
    return own != null ? own : policy.keys().get(new Rule.Signer(named.name()));
  }

  private static RequestFailure noKey(Rule.Signer named, AccessPolicy policy) {
    String id = Names.quoted(named.name());
    boolean isOfOtherIssuer =
        policy.keys().keySet().stream().anyMatch(key -> key.name().equals(named.name()));
    if (!isOfOtherIssuer) {
      return Errors.badToken(
          "its 'kid' is %s, and the store has no such key; 'ordinal access key' adds it"
              .formatted(id));
    }
    return Errors.badToken(
        "%s, but the key %s was added for another issuer; 'ordinal access list' shows which"
            .formatted(
                named.hasIssuer()
                    ? "its 'iss' is " + Names.quoted(named.issuer())
                    : "it has no 'iss'",
                id));
  }

  private static void requireSignature(SignedJWT token, TrustedKey trusted) {
    String id = Names.quoted(trusted.rule().name());
    SigningKey key;
    try {
      key = SigningKey.parse(trusted.jwk());
    } catch (SigningKey.Unusable e) {
      throw Errors.badToken("the key %s cannot verify it: %s".formatted(id, e.getMessage()));
    }
    String algorithm = token.getHeader().getAlgorithm().getName();
    if (!key.algorithms().contains(algorithm)) {
      throw Errors.badToken(
          "its 'alg' is %s, but the key %s is for %s"
              .formatted(Names.quoted(algorithm), id, String.join(", ", key.algorithms())));
    }
    if (!key.hasSigned(token)) {
      throw Errors.badToken("its signature was not made with the key " + id);
    }
  }

  /** An access token of Amazon Cognito has no {@code aud}, and names its client instead. */
  private static void requireAudience(JWTClaimsSet claims, String wanted) {
    List<String> audiences = claims.getAudience().stream().filter(Objects::nonNull).toList();
    String claim = "aud";
    if (audiences.isEmpty()
        && !wanted.equals(TrustedKey.DEFAULT_AUDIENCE)
        && claims.getClaim("client_id") instanceof String client) {
      claim = "client_id";
      audiences = List.of(client);
    }
    if (!audiences.contains(wanted)) {
      String found =
          audiences.isEmpty()
              ? "it has no 'aud'"
              : "its '%s' is %s".formatted(claim, Names.quoted(String.join(", ", audiences)));
      throw Errors.badToken(
          "%s, but its key is for the audience %s; 'ordinal access key --audience' names another"
              .formatted(found, Names.quoted(wanted)));
    }
  }

  private static String identity(JWTClaimsSet claims, Rule.Signer key) {
    String subject = claims.getSubject();
    if (subject == null || subject.isBlank()) {
      throw Errors.badToken("it has no 'sub', which says who calls");
    }
    String identity = key.identityOf(subject);
    if (!IdentityRights.isIdentity(identity)) {
      throw Errors.badToken(
          "its 'sub' gives the identity %s, which must be %s, and not '*'"
              .formatted(Names.quoted(identity), Names.FORM));
    }
    return identity;
  }

  private static Instant validUntil(JWTClaimsSet claims, String identity, Instant now) {
    if (claims.getExpirationTime() == null) {
      throw Errors.badToken("it has no 'exp': a token must expire");
    }
    Instant expiry = claims.getExpirationTime().toInstant();
    String clock = "this replica's clock says " + now.truncatedTo(ChronoUnit.SECONDS);
    if (expiry.plus(CLOCK_SKEW).isBefore(now)) {
      throw Errors.renewalNeeded(
          "the token of %s expired at %s; %s".formatted(identity, expiry, clock));
    }
    Instant from = claims.getNotBeforeTime() == null ? now : claims.getNotBeforeTime().toInstant();
    if (from.minus(CLOCK_SKEW).isAfter(now)) {
      throw Errors.badToken(
          "its 'nbf' is %s, and %s; clocks may differ by %d s at most"
              .formatted(from, clock, CLOCK_SKEW.toSeconds()));
    }
    // The latest expiry that a token can state has no space for the skew in milliseconds.
    return Comparators.min(expiry.plus(CLOCK_SKEW), Instant.ofEpochMilli(Long.MAX_VALUE));
  }
}
