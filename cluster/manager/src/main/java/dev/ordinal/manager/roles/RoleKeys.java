package dev.ordinal.manager.roles;

import com.google.common.collect.Iterables;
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
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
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

  /** No manager writes a row that lasts longer, unless its clock is an hour ahead. */
  private static final Duration LIFE_MAX = ROTATION.plus(RETENTION).plusHours(1);

  /**
   * A key whose successor cannot be published signs up to this age. Its row outlasts its tokens.
   */
  private static final Duration OVERTIME = ROTATION.plus(ClusterLimits.TOKEN_MAX.dividedBy(2));

  /** The time between two attempts to publish that successor. */
  static final Duration RETRY_PAUSE = Duration.ofMinutes(1);

  /** A manager that keeps crashing leaves a key each time. The oldest then go early. */
  static final int KEYS_MAX = 500;

  private static final Logger LOG = LoggerFactory.getLogger(RoleKeys.class);
  private static final Pattern ID = Pattern.compile("[0-9a-f-]{36}");
  private static final int SALT_BYTES = 32;
  private static final int DELETED_AT_ONCE = 100;

  private final ClusterStore store;
  private final InstantSource clock;
  private final SecureRandom entropy;
  private final Mutex lock;
  private volatile @Nullable Own own;

  /** The last key that got a row. The store may not trust it yet. */
  private volatile @Nullable Own newest;

  /** When a rotation has last failed. */
  private volatile Instant failedAt = Instant.EPOCH;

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

  private Optional<Own> usable() {
    return published(own, isWithin(RETRY_PAUSE, failedAt) ? OVERTIME : ROTATION);
  }

  /** A restore or an operator may have deleted the row. */
  private Optional<Own> published(@Nullable Own key, Duration ageMax) {
    return Optional.ofNullable(key)
        .filter(each -> isWithin(ageMax, each.createdAt))
        .filter(each -> store.latest().on(PublishedKey.SHELF, each.published.id()).isPresent());
  }

  private boolean isWithin(Duration limit, Instant moment) {
    return Duration.between(moment, now()).abs().compareTo(limit) < 0;
  }

  private Own rotate() {
    Own next;
    try {
      next = published(newest, ROTATION).orElseGet(this::publish);
      maintain();
    } catch (OrdinalException | EcsException failure) {
      failedAt = now();
      LOG.atWarn()
          .addKeyValue("cause", failure.getMessage())
          .log("the store does not accept a new key for tasks yet; a manager needs --admin ecs/");
      // Managers accept a key as soon as it has a row.
      next =
          published(own, OVERTIME).or(() -> published(newest, ROTATION)).orElseThrow(() -> failure);
    }
    own = next;
    return next;
  }

  private Own publish() {
    Own next = generate();
    store.update(draft -> draft.put(PublishedKey.SHELF, next.published.id(), next.published));
    newest = next;
    Catalog _ = store.current();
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

  /** Returns the key with this ID, if it is valid. */
  Optional<PublishedKey> find(@Nullable String id) {
    if (id == null || !ID.matcher(id).matches()) {
      return Optional.empty();
    }
    return store
        .latest()
        .on(PublishedKey.SHELF, id)
        .or(() -> store.current().on(PublishedKey.SHELF, id))
        .filter(key -> isValid(id, key));
  }

  /** Whoever can write a row must not gain a key that long outlasts that right. */
  private boolean isValid(String row, PublishedKey key) {
    Instant now = now();
    return row.equals(key.id())
        && ID.matcher(row).matches()
        && !key.hasExpired(now)
        && key.hasExpired(now.plus(LIFE_MAX));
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

  /** Returns the readable rows, by name. */
  private static SortedMap<String, PublishedKey> rows(Catalog seen) {
    SortedMap<String, PublishedKey> rows = new TreeMap<>();
    PublishedKey.SHELF.forEach(seen, (name, row) -> rows.put(name, row.value()), (_, _) -> {});
    return rows;
  }

  /** The store's order decides which are the oldest, because a row can claim any time. */
  private List<PublishedKey> valid(Catalog seen) {
    return rows(seen).entrySet().stream()
        .filter(row -> isValid(row.getKey(), row.getValue()))
        .map(Map.Entry::getValue)
        .sorted(Comparator.comparingLong(key -> -PublishedKey.SHELF.version(seen, key.id())))
        .limit(KEYS_MAX)
        .toList();
  }

  /**
   * Deletes the invalid keys, and makes the store's access rules trust exactly the others. Any
   * number of managers may do so at once.
   */
  public void maintain() {
    Catalog before = store.latest();
    SortedMap<String, PublishedKey> invalid = rows(before);
    valid(before).forEach(key -> invalid.remove(key.id()));
    for (List<String> names : Iterables.partition(invalid.keySet(), DELETED_AT_ONCE)) {
      store.update(draft -> names.forEach(name -> draft.delete(PublishedKey.SHELF, name)));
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
