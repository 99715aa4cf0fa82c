package dev.ordinal.client.internal.tls;

import dev.ordinal.common.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;

/**
 * The text of a PEM file, whatever editor saved it: line ends, byte order marks and words between
 * the blocks do not matter.
 *
 * @param file where it is from, for messages
 */
public record Pem(Path file, String text) {
  private static final int BYTES_MAX = 4 << 20;

  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

  private static final Pattern BEGIN =
      Pattern.compile("^-----BEGIN [A-Z0-9 ]+-----", Pattern.MULTILINE);

  private record Block(String label, String content) {}

  /** Throws {@link IllegalArgumentException} if the file cannot be read. */
  public static Pem read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(BYTES_MAX + 1);
      if (bytes.length > BYTES_MAX) {
        throw new IllegalArgumentException(
            "%s is no PEM file: it has more than %d bytes".formatted(file, BYTES_MAX));
      }
      return new Pem(file, IOUtils.toString(TextFile.reader(new ByteArrayInputStream(bytes))));
    } catch (NoSuchFileException e) {
      throw new IllegalArgumentException("there is no file " + file, e);
    } catch (AccessDeniedException e) {
      throw new IllegalArgumentException("no right to read the file " + file, e);
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read %s: %s".formatted(file, e.getMessage()), e);
    }
  }

  /**
   * All certificates, in their order.
   *
   * @throws IllegalArgumentException if there is none, or one is damaged
   */
  public List<X509Certificate> certificates() {
    List<X509Certificate> found = blocks("CERTIFICATE").map(this::certificate).toList();
    if (found.isEmpty()) {
      throw new IllegalArgumentException(
          "%s has no certificate: there is no line '-----BEGIN CERTIFICATE-----'%s"
              .formatted(file, encodingHint()));
    }
    return found;
  }

  /**
   * The certificate that belongs to the private key in {@code key}. Of several, it is the valid one
   * that expires last.
   *
   * @throws IllegalArgumentException if there is none
   */
  public X509Certificate certificateOf(Pem key) {
    return certificateOf(key.privateKey(), key.file());
  }

  X509Certificate certificateOf(PrivateKey secret, Path keyFile) {
    return certificates().stream()
        .filter(each -> PrivateKeys.match(secret, each.getPublicKey()))
        .max(Certificates.BY_REMAINING_VALIDITY)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the private key in %s belongs to no certificate in %s".formatted(keyFile, file)));
  }

  private X509Certificate certificate(Block block) {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(decoded(block)));
    } catch (CertificateException e) {
      throw new IllegalArgumentException(
          "a certificate in %s is damaged: %s".formatted(file, e.getMessage()), e);
    }
  }

  /**
   * The first private key, in the format PKCS #8, PKCS #1 or SEC 1.
   *
   * @throws IllegalArgumentException if there is none that can be used
   */
  public PrivateKey privateKey() {
    Block key =
        blocks("PRIVATE KEY")
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "%s has no private key; name its file with tls-key%s"
                        .formatted(file, encodingHint())));
    if (key.label().startsWith("ENCRYPTED") || key.content().contains(",ENCRYPTED")) {
      throw new IllegalArgumentException(
          ("the private key in %s has a password: it is encrypted; 'openssl pkey -in %s -out NEW'"
                  + " writes it without one, for tls-key")
              .formatted(file, file));
    }
    Optional<PrivateKey> decoded =
        switch (key.label()) {
          case "PRIVATE KEY" -> PrivateKeys.ofPkcs8(decoded(key));
          case "RSA PRIVATE KEY" -> PrivateKeys.ofPkcs1(decoded(key));
          case "EC PRIVATE KEY" -> PrivateKeys.ofSec1(decoded(key), curve());
          default -> Optional.empty();
        };
    return decoded.orElseThrow(() ->
        new IllegalArgumentException(
            ("the '%s' in %s is damaged or not supported: use RSA, Ed25519, Ed448, or EC with the"
                    + " named curve P-256, P-384 or P-521")
                .formatted(key.label(), file)));
  }

  private String encodingHint() {
    return text.contains(TextFile.NOT_TEXT) ? " (it is not text; save it as PEM in UTF-8)" : "";
  }

  private byte[] curve() {
    return blocks("EC PARAMETERS").findFirst().map(this::decoded).orElseGet(() -> new byte[0]);
  }

  /** A file that is being written must not pass for one with fewer certificates. */
  private Stream<Block> blocks(String labelEnd) {
    List<Block> blocks =
        BLOCK.matcher(text).results().map(each -> new Block(each.group(1), each.group(2))).toList();
    if (BEGIN.matcher(text).results().count() > blocks.size()) {
      throw new IllegalArgumentException(
          "%s is incomplete: a line '-----BEGIN' has no line '-----END'".formatted(file));
    }
    return blocks.stream().filter(block -> block.label().endsWith(labelEnd));
  }

  private byte[] decoded(Block block) {
    try {
      return Base64.getMimeDecoder().decode(block.content());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the '%s' in %s is damaged: %s".formatted(block.label(), file, e.getMessage()), e);
    }
  }
}
