package dev.ordinal.backup.format;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.KEM;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Encrypts for whoever knows a passphrase, and cannot decrypt. So a stolen server does not reveal
 * the keys that its cluster saves later. All texts are hexadecimal.
 *
 * @param publicKey of X25519. It is not saved with a message, so others cannot forge one
 * @param lockedKey the private key, encrypted with a key from the passphrase and the salt
 */
public record PassphraseSeal(String publicKey, String salt, String lockedKey) {
  private static final int ITERATIONS = 600_000;
  private static final int KEY_BITS = 256;
  private static final String CURVE = "X25519";
  private static final String FORMAT = "ordinal-sealed-1";
  private static final int LINES = 5;
  private static final HexFormat HEX = HexFormat.of();

  public static PassphraseSeal create(String passphrase) {
    try {
      KeyPair pair = KeyPairGenerator.getInstance(CURVE).generateKeyPair();
      String salt = BackupKey.random();
      byte[] locked =
          cipher(Cipher.ENCRYPT_MODE, stretch(passphrase, salt), salt)
              .doFinal(pair.getPrivate().getEncoded());
      return new PassphraseSeal(
          HEX.formatHex(pair.getPublic().getEncoded()), salt, HEX.formatHex(locked));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK cannot make a key", e);
    }
  }

  /** Encrypts {@code message} with a key of its own, by the DHKEM of RFC 9180. */
  public byte[] seal(byte[] message) {
    try {
      var recipient =
          KeyFactory.getInstance(CURVE)
              .generatePublic(new X509EncodedKeySpec(HEX.parseHex(publicKey)));
      KEM.Encapsulated fresh = KEM.getInstance("DHKEM").newEncapsulator(recipient).encapsulate();
      byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, fresh.key(), salt).doFinal(message);
      return String.join(
              "\n",
              FORMAT,
              salt,
              lockedKey,
              HEX.formatHex(fresh.encapsulation()),
              HEX.formatHex(encrypted))
          .getBytes(StandardCharsets.US_ASCII);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK cannot encrypt", e);
    }
  }

  /** Whether {@code sealed} begins as the messages of this seal do. The rest may be damaged. */
  public boolean hasSealed(byte[] sealed) {
    return new String(sealed, StandardCharsets.US_ASCII)
        .startsWith(String.join("\n", FORMAT, salt, lockedKey));
  }

  /** Returns the message; empty if the passphrase is wrong, or {@code sealed} is damaged. */
  public static Optional<byte[]> open(byte[] sealed, String passphrase) {
    List<String> lines = new String(sealed, StandardCharsets.US_ASCII).lines().toList();
    if (lines.size() != LINES || !lines.getFirst().equals(FORMAT)) {
      return Optional.empty();
    }
    try {
      String salt = lines.get(1);
      byte[] unlocked =
          cipher(Cipher.DECRYPT_MODE, stretch(passphrase, salt), salt)
              .doFinal(HEX.parseHex(lines.get(2)));
      var own = KeyFactory.getInstance(CURVE).generatePrivate(new PKCS8EncodedKeySpec(unlocked));
      SecretKey key =
          KEM.getInstance("DHKEM").newDecapsulator(own).decapsulate(HEX.parseHex(lines.get(3)));
      return Optional.of(
          cipher(Cipher.DECRYPT_MODE, key, salt).doFinal(HEX.parseHex(lines.get(4))));
    } catch (GeneralSecurityException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Keyboards differ in how they compose accents. */
  private static SecretKey stretch(String passphrase, String salt) throws GeneralSecurityException {
    char[] normal = Normalizer.normalize(passphrase, Normalizer.Form.NFC).toCharArray();
    return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
        .generateSecret(new PBEKeySpec(normal, HEX.parseHex(salt), ITERATIONS, KEY_BITS));
  }

  private static Cipher cipher(int mode, SecretKey key, String salt)
      throws GeneralSecurityException {
    return BackupKey.of(HEX.formatHex(key.getEncoded())).cipher(mode, HEX.parseHex(salt));
  }
}
