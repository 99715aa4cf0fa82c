package dev.ordinal.manager.roles;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.AccessControl;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.common.Mutex;
import dev.ordinal.common.TaskIdentity;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.ClusterLimits;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys that sign the tokens of tasks. Each manager makes its own when it first needs one, and
 * keeps the private part only in memory. The public part stays in the store until its last token
 * has expired, so every manager verifies the tokens of all others, also of dead ones. Thread-safe.
 */
public final class RoleKeys {
  /** A key signs for this long. */
  static final Duration ROTATION = Duration.ofHours(6);

  /** It then stays published for the longest lifetime of a token, and as long for wrong clocks. */
  static final Duration RETENTION = ClusterLimits.TOKEN_MAX.multipliedBy(2);

  /** A manager that keeps crashing leaves a key each time. The oldest then go early. */
  static final int KEYS_MAX = 500;

  private static final Logger LOG = LoggerFactory.getLogger(RoleKeys.class);
  private static final Pattern ID = Pattern.compile("[0-9a-f-]{36}");
  private static final int SALT_BYTES = 32;

  private final ClusterStore store;
  private final InstantSource clock;
  private final SecureRandom entropy;
  private final Mutex lock;
  private volatile @Nullable Own own;

  /** A key of this manager. */
  record Own(ECKey key, PublishedKey published, Instant createdAt) {}

  public RoleKeys(ClusterStore store, InstantSource clock, SecureRandom entropy) {
    this.store = store;
    this.clock = clock;
    this.entropy = entropy;
    this.lock = new Mutex(store.host());
  }

  Instant now() {
    return clock.instant();
  }

  /** Returns a published key to sign with. Throws if that needs the store, and it is away. */
  Own signing() {
    return usable().orElseGet(() -> lock.call(() -> usable().orElseGet(this::rotate)));
  }

  /** A restore or an operator may have deleted the row. */
  private Optional<Own> usable() {
    return Optional.ofNullable(own)
        .filter(each -> Duration.between(each.createdAt, now()).abs().compareTo(ROTATION) < 0)
        .filter(each -> store.latest().on(PublishedKey.SHELF, each.published.id()).isPresent());
  }

  private Own rotate() {
    Own next = generate();
    store.update(draft -> draft.put(PublishedKey.SHELF, next.published.id(), next.published));
    Catalog _ = store.current();
    own = next;
    try {
      maintain();
    } catch (OrdinalException | EcsException failure) {
      LOG.atWarn()
          .addKeyValue("cause", failure.getMessage())
          .log("the store does not accept the tokens of tasks yet; a manager needs --admin ecs/");
    }
    return next;
  }

  private Own generate() {
    String id = store.host().randomUuid().toString();
    ECKey key;
    try {
      key =
          new ECKeyGenerator(Curve.P_256)
              .keyID(id)
              .keyUse(KeyUse.SIGNATURE)
              .algorithm(JWSAlgorithm.ES256)
              .secureRandom(entropy)
              .generate();
    } catch (JOSEException e) {
      throw new IllegalStateException("this JDK cannot make a key of P-256", e);
    }
    byte[] salt = new byte[SALT_BYTES];
    entropy.nextBytes(salt);
    Instant now = now();
    Moment end = new Moment(now.plus(ROTATION).plus(RETENTION).toEpochMilli());
    return new Own(
        key,
        new PublishedKey(id, key.toPublicJWK().toJSONString(), HexFormat.of().formatHex(salt), end),
        now);
  }

  /** Returns the key with this ID, unless it has expired. */
  Optional<PublishedKey> find(@Nullable String id) {
    if (id == null || !ID.matcher(id).matches()) {
      return Optional.empty();
    }
    return store
        .latest()
        .on(PublishedKey.SHELF, id)
        .or(() -> store.current().on(PublishedKey.SHELF, id))
        .filter(key -> !key.hasExpired(now()));
  }

  /** Returns the valid keys as a JWKS. */
  public String keySet() {
    return new JWKSet(valid(store.current()).stream().<JWK>map(PublishedKey::publicKey).toList())
        .toString();
  }

  /** Returns how many keys are published. */
  public int count() {
    return store.latest().all(PublishedKey.SHELF).size();
  }

  private List<PublishedKey> valid(Catalog seen) {
    return seen.all(PublishedKey.SHELF).stream()
        .filter(key -> !key.hasExpired(now()))
        .sorted(Comparator.comparingLong(key -> -key.expiresAt().millis()))
        .limit(KEYS_MAX)
        .toList();
  }

  /**
   * Deletes the expired keys, and makes the store's access rules trust exactly the others. Any
   * number of managers may do so at once.
   */
  public void maintain() {
    Catalog before = store.latest();
    List<PublishedKey> kept = valid(before);
    for (PublishedKey key : before.all(PublishedKey.SHELF)) {
      if (!kept.contains(key)) {
        store.update(draft -> draft.delete(PublishedKey.SHELF, key.id()));
      }
    }
    AccessControl access = store.client().admin().access();
    // A row precedes its rule, so in this order no new rule seems to lack its row.
    SortedSet<String> trusted = trusted(access);
    List<AccessRule> added = new ArrayList<>();
    for (PublishedKey key : valid(store.current())) {
      if (!trusted.remove(key.id())) {
        added.add(rule(key.id(), key.publicKey().toJSONString()));
      }
    }
    if (!added.isEmpty() || !trusted.isEmpty()) {
      var _ = access.change(added, trusted.stream().map(id -> rule(id, "")).toList());
    }
  }

  private static SortedSet<String> trusted(AccessControl access) {
    SortedSet<String> ids = new TreeSet<>();
    for (AccessRule rule : access.rules().rules()) {
      if (rule instanceof AccessRule.IssuerKey key && key.issuer().equals(TaskIdentity.ISSUER)) {
        ids.add(key.name());
      }
    }
    return ids;
  }

  private static AccessRule rule(String id, String jwk) {
    return new AccessRule.IssuerKey(TaskIdentity.ISSUER, id, jwk, "");
  }
}
