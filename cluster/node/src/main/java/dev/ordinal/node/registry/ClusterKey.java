package dev.ordinal.node.registry;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import dev.ordinal.client.ReadView;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.PrivateFiles;
import dev.ordinal.node.folder.Role;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Derives the secrets of tokens and access keys by HMAC-SHA256. So every server can check them, and
 * the store holds none.
 */
public final class ClusterKey {
  private static final int KEY_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final HashFunction hmac;

  /** Empty if the keys have never changed. */
  private final Optional<KeyBundle> bundle;

  private ClusterKey(String key, Optional<KeyBundle> bundle) {
    this.hmac = Hashing.hmacSha256(Base64.getUrlDecoder().decode(key));
    this.bundle = bundle;
  }

  /** It derives with the key in use. During a rotation, it accepts the other one too. */
  public static ClusterKey of(KeyBundle bundle) {
    return new ClusterKey(bundle.inUse().clusterKey(), Optional.of(bundle));
  }

  public static ClusterKey of(NodeFolder folder) {
    Optional<KeyBundle> saved = folder.bundle().saved();
    if (saved.isPresent()) {
      return of(saved.get());
    }
    String key = PrivateFiles.read(folder.clusterKey()).strip();
    if (!key.matches("[\\w-]{43}")) {
      throw new IllegalArgumentException(
          folder.clusterKey() + " is damaged; copy it from another server");
    }
    return new ClusterKey(key, Optional.empty());
  }

  /** The key for a machine or profile that was last given the keys with this ID. */
  private ClusterKey heldBy(Optional<String> keys) {
    return bundle
        .map(known ->
            keys.equals(Optional.of(known.newest().id())) ? known.newest() : known.settled())
        .map(held -> new ClusterKey(held.clusterKey(), bundle))
        .orElse(this);
  }

  private boolean accepts(String secret, Function<ClusterKey, String> derivation) {
    return Stream.of(heldBy(Optional.empty()), heldBy(bundle.map(known -> known.newest().id())))
        .anyMatch(key -> same(derivation.apply(key), secret));
  }

  /** Proves to a former server that its cluster goes on in {@code history}. */
  public String vouchFor(UUID history, String host) {
    return derive("successor", history, host);
  }

  public boolean hasVouched(UUID history, String host, String proof) {
    return accepts(proof, key -> key.vouchFor(history, host));
  }

  /** Returns 256 random bits as text. */
  public static String random() {
    byte[] bytes = new byte[KEY_BYTES];
    RANDOM.nextBytes(bytes);
    return encode(bytes);
  }

  static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  JoinToken newToken(Role role, Instant expiry, String pin) {
    String id = HexFormat.of().toHexDigits(RANDOM.nextInt());
    return new JoinToken(role, id, expiry, pin, derive("token", role, id, expiry.getEpochSecond()));
  }

  boolean hasMade(JoinToken token) {
    return accepts(
        token.secret(),
        key -> key.derive("token", token.role(), token.id(), token.expiry().getEpochSecond()));
  }

  /** Returns a token that is valid only for the machine of a pool that has this name. */
  JoinToken poolToken(String name, String id, Instant expiry, String pin) {
    return new JoinToken(Role.WORKER, id, expiry, pin, poolSecret(name, Role.WORKER, id, expiry));
  }

  boolean hasMadeFor(String name, JoinToken token) {
    return accepts(
        token.secret(), key -> key.poolSecret(name, token.role(), token.id(), token.expiry()));
  }

  private String poolSecret(String name, Role role, String id, Instant expiry) {
    return derive("pool-token", name, role, id, expiry.getEpochSecond());
  }

  /** The secret of the access key {@link MachineIdentity#AGENT}. */
  public String agentSecret(Role role, String name, String id) {
    return derive("agent", role, name, id);
  }

  /** The secret of a server's {@link Administrators administrator}. */
  public String adminSecret(String identity, String id) {
    return derive("admin", identity.substring(MachineIdentity.ADMIN.of("").length()), id);
  }

  public String secretOf(Profiles.Entry profile) {
    return heldBy(profile.keys()).derive("profile", profile.name(), profile.salt());
  }

  /** Whether {@code secret} is that of this machine's agent. */
  public boolean identifies(Machine machine, String secret) {
    return accepts(secret, key -> key.agentSecret(machine.role(), machine.name(), machine.id()));
  }

  /** The secrets of all access keys that are valid {@code now}, by their IDs. */
  public SortedMap<String, String> accessKeys(ReadView view, Instant now) {
    SortedMap<String, String> keys = new TreeMap<>();
    Map<String, String> held = KeyRevisions.held(view);
    for (Machine each : Machines.all(view)) {
      keys.put(
          MachineIdentity.AGENT.of(each.name()),
          heldBy(Optional.ofNullable(held.get(each.name())))
              .agentSecret(each.role(), each.name(), each.id()));
      if (each.role() == Role.SERVER) {
        String admin = Administrators.of(view, each.name());
        keys.put(admin, adminSecret(admin, each.id()));
      }
    }
    Profiles.all(view).stream()
        .filter(each -> each.isValid(now))
        .forEach(each -> keys.put(each.name(), secretOf(each)));
    return keys;
  }

  private String derive(Object... parts) {
    var mac = hmac.newHasher();
    for (Object part : parts) {
      byte[] bytes = part.toString().getBytes(StandardCharsets.UTF_8);
      mac.putInt(bytes.length).putBytes(bytes);
    }
    return encode(mac.hash().asBytes());
  }

  private static boolean same(String expected, String shown) {
    return MessageDigest.isEqual(
        expected.getBytes(StandardCharsets.UTF_8), shown.getBytes(StandardCharsets.UTF_8));
  }
}
