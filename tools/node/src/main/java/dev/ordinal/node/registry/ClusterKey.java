package dev.ordinal.node.registry;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import dev.ordinal.client.ReadView;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.PrivateFiles;
import dev.ordinal.node.folder.Role;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Derives the secrets of tokens and access keys by HMAC-SHA256. So every server can check them, and
 * the store holds none.
 */
public final class ClusterKey {
  private static final int KEY_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final HashFunction hmac;

  private ClusterKey(String key) {
    this.hmac = Hashing.hmacSha256(Base64.getUrlDecoder().decode(key));
  }

  public static ClusterKey of(NodeFolder folder) {
    String key = PrivateFiles.read(folder.clusterKey()).strip();
    if (!key.matches("[\\w-]{43}")) {
      throw new IllegalArgumentException(
          folder.clusterKey() + " is damaged; copy it from another server");
    }
    return new ClusterKey(key);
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
    return same(
        derive("token", token.role(), token.id(), token.expiry().getEpochSecond()), token.secret());
  }

  /** The secret of the access key {@link MachineIdentity#AGENT}. */
  public String agentSecret(Role role, String name, String id) {
    return derive("agent", role, name, id);
  }

  /** The secret of the access key {@link MachineIdentity#ADMIN}. */
  public String adminSecret(String name, String id) {
    return derive("admin", name, id);
  }

  public String secretOf(Profiles.Entry profile) {
    return derive("profile", profile.name(), profile.salt());
  }

  /** Whether {@code secret} is that of this machine's agent. */
  public boolean identifies(Machine machine, String secret) {
    return same(agentSecret(machine.role(), machine.name(), machine.id()), secret);
  }

  /** The secrets of all access keys that are valid {@code now}, by their IDs. */
  public SortedMap<String, String> accessKeys(ReadView view, Instant now) {
    SortedMap<String, String> keys = new TreeMap<>();
    for (Machine each : Machines.all(view)) {
      keys.put(
          MachineIdentity.AGENT.of(each.name()), agentSecret(each.role(), each.name(), each.id()));
      if (each.role() == Role.SERVER) {
        keys.put(MachineIdentity.ADMIN.of(each.name()), adminSecret(each.name(), each.id()));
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
