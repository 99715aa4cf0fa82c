package dev.ordinal.backup.format;

import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.common.TextFile;
import dev.ordinal.terminal.Complaint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * The operator's key. Each piece is encrypted with a key of its own, derived from this one and a
 * random salt. So no nonce is ever used twice, however many pieces and writers there are.
 */
public final class BackupKey {
  static final int SALT_BYTES = 32;
  static final int TAG_BYTES = 16;

  private static final int KEY_BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final int FILE_BYTES_MAX = 1024;
  private static final byte[] PURPOSE = "ordinal backup 1".getBytes(StandardCharsets.US_ASCII);

  private final byte[] secret;

  private BackupKey(byte[] secret) {
    this.secret = secret;
  }

  /** Reads a file of 64 hexadecimal digits. A password is refused, because it can be guessed. */
  public static BackupKey read(Path file) {
    String text;
    try (InputStream in = Files.newInputStream(file)) {
      text = TextFile.decode(file.toString(), in.readNBytes(FILE_BYTES_MAX)).strip();
    } catch (IOException e) {
      throw new BackupException(Kind.INVALID, "cannot read the key: " + Complaint.words(e), e);
    }
    if (text.length() != 2 * KEY_BYTES || !text.chars().allMatch(HexFormat::isHexDigit)) {
      throw Kind.INVALID.of(
          "%s is no key: a key has 64 hexadecimal digits, as 'openssl rand -hex 32' prints", file);
    }
    return of(text);
  }

  /** The key that {@link #random} has returned. */
  public static BackupKey of(String digits) {
    return new BackupKey(HexFormat.of().parseHex(digits));
  }

  /** Returns a new key, as a key file has it. */
  public static String random() {
    byte[] bytes = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** AES-256-GCM for the piece with this salt. */
  Cipher cipher(int mode, byte[] salt) throws GeneralSecurityException {
    SecretKey key =
        KDF.getInstance("HKDF-SHA256")
            .deriveKey(
                "AES",
                HKDFParameterSpec.ofExtract()
                    .addIKM(secret)
                    .addSalt(salt)
                    .thenExpand(PURPOSE, KEY_BYTES));
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, new GCMParameterSpec(8 * TAG_BYTES, new byte[NONCE_BYTES]));
    return cipher;
  }
}
