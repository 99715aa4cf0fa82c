package dev.ordinal.manager.secrets;

import com.google.common.hash.Hashing;
import dev.ordinal.common.TextFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The keys of a key file. The first encrypts; the others only decrypt, which allows rotation.
 *
 * <p>A ciphertext is the format (1 byte), the key's ID (4), a random nonce (12), and the value
 * under AES-256-GCM. The secret's name is associated data, so a ciphertext that is copied to
 * another name does not decrypt.
 */
public final class Keyring {
  private static final byte FORMAT = 1;
  private static final int KEY_BYTES = 32;
  private static final int ID_BYTES = 4;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;
  private static final int NONCE_START = 1 + ID_BYTES;
  private static final int HEADER_BYTES = NONCE_START + NONCE_BYTES;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final SequencedMap<String, SecretKeySpec> keysById = new LinkedHashMap<>();

  private Keyring() {}

  /** Reads a file with one key a line: 32 bytes in Base64. Lines with {@code #} are comments. */
  public static Keyring read(Path file) throws IOException {
    Keyring ring = new Keyring();
    List<String> lines = TextFile.read(file).lines().map(String::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (line.matches("[A-Za-z0-9+/]{43}=?")) {
        byte[] key = Base64.getDecoder().decode(line);
        ring.keysById.put(id(key), new SecretKeySpec(key, "AES"));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        throw new UnusableSecretException(
            "%s line %d is not a key of 32 bytes in Base64; 'ordinal cluster secret create-key'"
                + " makes a key file",
            file, i + 1);
      }
    }
    if (ring.keysById.isEmpty()) {
      throw new UnusableSecretException(
          "%s has no key; 'ordinal cluster secret create-key' makes a key file", file);
    }
    return ring;
  }

  /**
   * Writes a new key to a file that only its owner may read.
   *
   * @throws FileAlreadyExistsException if the file exists; it is unchanged
   */
  public static Keyring create(Path file) throws IOException {
    byte[] line = (newKey() + "\n").getBytes(StandardCharsets.US_ASCII);
    try (SeekableByteChannel out =
        Files.newByteChannel(
            file,
            Set.of(
                StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.SYNC),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
      out.write(ByteBuffer.wrap(line));
    }
    return read(file);
  }

  /** Returns a new key, as a line of a key file. */
  public static String newKey() {
    return Base64.getEncoder().encodeToString(random(KEY_BYTES));
  }

  /** The ID of the key that encrypts. An ID reveals nothing of its key. */
  public String primaryId() {
    return keysById.firstEntry().getKey();
  }

  boolean has(String id) {
    return keysById.containsKey(id);
  }

  /** The ID of the key that made {@code ciphertext}; empty if it has another format. */
  static Optional<String> idOf(byte[] ciphertext) {
    return ciphertext.length < HEADER_BYTES + TAG_BYTES || ciphertext[0] != FORMAT
        ? Optional.empty()
        : Optional.of(HexFormat.of().formatHex(ciphertext, 1, NONCE_START));
  }

  byte[] encrypt(String name, String value) {
    byte[] plain = value.getBytes(StandardCharsets.UTF_8);
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + plain.length + TAG_BYTES);
    out.put(FORMAT).put(HexFormat.of().parseHex(primaryId())).put(random(NONCE_BYTES));
    try {
      cipher(Cipher.ENCRYPT_MODE, keysById.firstEntry().getValue(), name, out.array())
          .doFinal(ByteBuffer.wrap(plain), out);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK cannot encrypt with AES-GCM", e);
    }
    return out.array();
  }

  String decrypt(String name, byte[] ciphertext) throws UnusableSecretException {
    String id = idOf(ciphertext).orElseThrow(() -> damaged(name));
    SecretKeySpec key = keysById.get(id);
    if (key == null) {
      throw new UnusableSecretException(
          "secret '%s' is encrypted with key %s, but the key file has only %s; add that key",
          name, id, String.join(", ", keysById.keySet()));
    }
    try {
      byte[] plain =
          cipher(Cipher.DECRYPT_MODE, key, name, ciphertext)
              .doFinal(ciphertext, HEADER_BYTES, ciphertext.length - HEADER_BYTES);
      return new String(plain, StandardCharsets.UTF_8);
    } catch (GeneralSecurityException _) {
      throw damaged(name);
    }
  }

  private static UnusableSecretException damaged(String name) {
    return new UnusableSecretException(
        "secret '%s' is damaged, or was not written by 'ordinal cluster secret put'; put it again",
        name);
  }

  private static Cipher cipher(int mode, SecretKeySpec key, String name, byte[] header)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * 8, header, NONCE_START, NONCE_BYTES));
    cipher.updateAAD(name.getBytes(StandardCharsets.UTF_8));
    return cipher;
  }

  private static String id(byte[] key) {
    return HexFormat.of().formatHex(Hashing.sha256().hashBytes(key).asBytes(), 0, ID_BYTES);
  }

  private static byte[] random(int count) {
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }
}
