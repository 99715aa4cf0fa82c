package dev.ordinal.journal.transaction;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/**
 * Records the owners of sessions and leases. A session has its owner in its name. A granted lease
 * has an attached key whose name holds the owner. An implicit lease, for a time to live, has the
 * owner ID in its header. No outcome depends on any of these.
 */
public final class Ownership {
  /** The owner ID of what was created while access control was off. */
  public static final long NOBODY = 0;

  /** Follows an owner in a name. No identity has a control character. */
  private static final char OWNER_END = '\u001f';

  /** Precedes the digest that stands for an identity which is too long for a session's name. */
  private static final char DIGEST_START = '\u001e';

  private static final int WHOLE_LENGTH_MAX = 64;

  private static final String LEASES = Reserved.PREFIX + "lease/";

  /** The keys that record the owners of leases. */
  public static final KeyRange LEASE_KEYS = KeyRange.under(Key.of(LEASES));

  private Ownership() {}

  /** A number that stands for {@code identity}; never {@link #NOBODY}. */
  public static long idOf(String identity) {
    return ByteBuffer.wrap(sha256(shortForm(identity))).getLong() | 1;
  }

  /** The stored name of a session of {@code identity}. {@code name} is truncated to fit. */
  public static String sessionName(String identity, String name) {
    String owned = shortForm(identity) + OWNER_END + name;
    while (utf8(owned).length > Limits.SESSION_NAME_BYTES_MAX) {
      owned = owned.substring(0, owned.offsetByCodePoints(owned.length(), -1));
    }
    return owned;
  }

  /** The owner ID of the session with this name. */
  public static long ofSession(String name) {
    int end = name.indexOf(OWNER_END);
    return end < 0 ? NOBODY : idOf(name.substring(0, end));
  }

  /** The key that records {@code identity} as the owner of {@code lease}. */
  public static Key leaseKey(String identity, long lease) {
    return Key.of(LEASES + identity + OWNER_END + lease);
  }

  /** Whether {@code key} records the owner of a lease. The store attaches such keys itself. */
  public static boolean isLeaseKey(Key key) {
    return LEASE_KEYS.contains(key);
  }

  /** The owner ID that {@code key} gives to its lease; {@link #NOBODY} for other keys. */
  public static long ofLeaseKey(Key key) {
    return isLeaseKey(key)
        ? ofSession(new String(key.bytes(), StandardCharsets.UTF_8).substring(LEASES.length()))
        : NOBODY;
  }

  /** The identity itself, or its digest. A short form is its own short form. */
  private static String shortForm(String identity) {
    boolean fits =
        identity.length() <= WHOLE_LENGTH_MAX
            && utf8(identity).length < Limits.SESSION_NAME_BYTES_MAX;
    return fits ? identity : DIGEST_START + Base64.getEncoder().encodeToString(sha256(identity));
  }

  private static byte[] sha256(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(utf8(text));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
