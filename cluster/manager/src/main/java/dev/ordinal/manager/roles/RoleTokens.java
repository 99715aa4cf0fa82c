package dev.ordinal.manager.roles;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.base.Suppliers;
import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.common.TaskIdentity;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.LimitRows;
import dev.ordinal.manager.model.ClusterLimits;
import dev.ordinal.manager.model.EcsException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Signs and verifies the tokens of tasks, which are JWTs. Thread-safe. */
public final class RoleTokens {
  /** The access key of every session. Its token says whose session it is. */
  public static final String SESSION_KEY = "ASIAORDINALTASKROLE0";

  /** That of the token in a task's file. The store expects it too. */
  private static final String TOKEN_AUDIENCE = "ordinal";

  /** A session lasts longer, so only managers accept it: they see whether its task has ended. */
  private static final String SESSION_AUDIENCE = "ordinal-session";

  /** SDKs renew a session 15 minutes before its end, so by default it must last an hour. */
  private static final int LIFETIMES_A_SESSION = 12;

  private static final int TOKEN_LENGTH_MAX = 2_048;
  private static final int VERIFIED_MAX = 10_000;

  private final ClusterStore store;
  private final RoleKeys keys;
  private final List<String> addresses;
  private final LongAdder signed = new LongAdder();
  private final Supplier<Optional<TlsCredentials>> tls =
      Suppliers.memoize(() -> TlsSettings.ofProcess().map(TlsCredentials::new));

  /** Checking a signature takes longer than most calls. */
  private final Cache<String, Verified> verified =
      Caffeine.newBuilder().maximumSize(VERIFIED_MAX).executor(Runnable::run).build();

  private record Verified(
      RoleHolder holder, List<String> audience, Instant expiry, PublishedKey key) {}

  /** The temporary credentials of AWS that go with {@link #SESSION_KEY}. */
  public record Session(RoleHolder holder, String token, String secret, Instant expiry) {
    @Override
    public String toString() {
      return "session of " + holder;
    }
  }

  /**
   * Creates the tokens of one manager.
   *
   * @param addresses those of the store, which tasks get with their tokens
   */
  public RoleTokens(ClusterStore store, RoleKeys keys, List<String> addresses) {
    this.store = store;
    this.keys = keys;
    this.addresses = List.copyOf(addresses);
  }

  public RoleKeys keys() {
    return keys;
  }

  public List<String> addresses() {
    return addresses;
  }

  /**
   * Returns the authorities by which this manager verifies the store and other managers, as PEM.
   */
  public String authorities() {
    return tls.get().stream()
        .flatMap(own -> own.authorities().stream())
        .map(RoleTokens::pem)
        .collect(Collectors.joining());
  }

  private static String pem(X509Certificate certificate) {
    try {
      return "-----BEGIN CERTIFICATE-----\n"
          + BaseEncoding.base64().withSeparator("\n", 64).encode(certificate.getEncoded())
          + "\n-----END CERTIFICATE-----\n";
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException("a certificate that was read has an encoding", e);
    }
  }

  /** Returns how many tokens and sessions this manager has signed. */
  public long signedCount() {
    return signed.sum();
  }

  public Duration lifetime(String cluster) {
    return LimitRows.of(store.latest(), cluster).tokenLifetime();
  }

  /** Returns a new token for the file of a task. */
  public String issue(RoleHolder holder, Duration lifetime) {
    return sign(keys.signing(), holder, TOKEN_AUDIENCE, keys.now().plus(lifetime));
  }

  /** Returns a new session, which lasts at most {@code wanted}. */
  public Session open(RoleHolder holder, Duration wanted) {
    RoleKeys.Own key = keys.signing();
    Duration time =
        Collections.min(
            List.of(
                wanted,
                ClusterLimits.TOKEN_MAX,
                lifetime(holder.cluster()).multipliedBy(LIFETIMES_A_SESSION)));
    Instant expiry = keys.now().plus(time).truncatedTo(ChronoUnit.SECONDS);
    String token = sign(key, holder, SESSION_AUDIENCE, expiry);
    return new Session(holder, token, secret(key.published(), token), expiry);
  }

  @SuppressWarnings("JavaUtilDate") // Nimbus has no other type.
  private String sign(RoleKeys.Own key, RoleHolder holder, String audience, Instant expiry) {
    SignedJWT token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256)
                .type(JOSEObjectType.JWT)
                .keyID(key.published().id())
                .build(),
            new JWTClaimsSet.Builder()
                .issuer(TaskIdentity.ISSUER)
                .subject(TaskIdentity.subject(holder.role(), holder.task()))
                .audience(audience)
                .issueTime(Date.from(keys.now()))
                .expirationTime(Date.from(expiry))
                .claim("cluster", holder.cluster())
                .claim("task", holder.task())
                .claim("role", holder.role())
                .build());
    try {
      token.sign(new ECDSASigner(key.key()));
    } catch (JOSEException e) {
      throw new IllegalStateException("this JDK cannot sign with ES256", e);
    }
    signed.increment();
    return token.serialize();
  }

  private static String secret(PublishedKey key, String token) {
    return Hashing.hmacSha256(key.salt().getBytes(StandardCharsets.UTF_8))
        .hashString(token, StandardCharsets.UTF_8)
        .toString();
  }

  /** Returns the task that has this token in its file, or throws {@link EcsException}. */
  public RoleHolder holderOf(String token) {
    return check(token, TOKEN_AUDIENCE).holder;
  }

  /** Returns the session with this token, or throws {@link EcsException}. */
  public Session sessionOf(String token) {
    Verified found = check(token, SESSION_AUDIENCE);
    return new Session(found.holder, token, secret(found.key, token), found.expiry);
  }

  private Verified check(String token, String audience) {
    Verified found = verified.getIfPresent(token);
    if (found == null || !keys.find(found.key.id()).equals(Optional.of(found.key))) {
      found = verify(token);
      verified.put(token, found);
    }
    if (!found.audience.contains(audience)) {
      throw invalid("it is not for the audience " + audience);
    } else if (!keys.now().isBefore(found.expiry)) {
      throw invalid("it has expired at %s; read its file again".formatted(found.expiry));
    } else if (!isAlive(found.holder)) {
      throw invalid("its task %s has stopped".formatted(found.holder.task()));
    }
    return found;
  }

  /** Another manager may have delivered a task that this one's mirror does not have yet. */
  public boolean isAlive(RoleHolder holder) {
    return holder.isAliveIn(store.latest()) || holder.isAliveIn(store.current());
  }

  @SuppressWarnings("JavaUtilDate") // Nimbus has no other type.
  private Verified verify(String text) {
    SignedJWT token = parse(text).orElseThrow(() -> invalid("it is no signed JWT"));
    PublishedKey key =
        keys.find(token.getHeader().getKeyID())
            .orElseThrow(() -> invalid("no manager has published its key"));
    try {
      if (!token.verify(new ECDSAVerifier(key.publicKey()))) {
        throw invalid("its signature is wrong");
      }
      JWTClaimsSet claims = token.getJWTClaimsSet();
      return new Verified(
          new RoleHolder(
              claims.getStringClaim("cluster"),
              claims.getStringClaim("task"),
              claims.getStringClaim("role")),
          claims.getAudience(),
          claims.getExpirationTime().toInstant(),
          key);
    } catch (JOSEException | ParseException malformed) {
      throw invalid("it is not signed with ES256, or its claims cannot be read");
    }
  }

  private static Optional<SignedJWT> parse(String text) {
    try {
      return text.length() > TOKEN_LENGTH_MAX
          ? Optional.empty()
          : Optional.of(SignedJWT.parse(text));
    } catch (ParseException
        | RuntimeException malformed) { // the parser fails on a header of "null"
      return Optional.empty();
    }
  }

  private static EcsException invalid(String why) {
    return new EcsException(
        EcsException.Kind.UNRECOGNIZED_CLIENT, "The token of a task is not valid: %s.", why);
  }
}
