package dev.ordinal.client.internal.tls;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Decodes private keys. The JDK reads only PKCS #8, so the older formats are wrapped in it. */
final class PrivateKeys {
  private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA", "RSASSA-PSS");

  /** The object identifier rsaEncryption, and its empty parameters (RFC 8017, A.1). */
  private static final String RSA = "06092a864886f70d0101010500";

  /** The object identifier id-ecPublicKey (RFC 5480, 2.1.1). */
  private static final String EC = "06072a8648ce3d0201";

  private PrivateKeys() {}

  /** Empty if the key is damaged, or of an unsupported algorithm. */
  static Optional<PrivateKey> ofPkcs8(byte[] key) {
    return ALGORITHMS.stream().flatMap(algorithm -> decode(algorithm, key).stream()).findFirst();
  }

  /** An {@code RSA PRIVATE KEY} (RFC 8017, A.1.2). */
  static Optional<PrivateKey> ofPkcs1(byte[] key) {
    return ofPkcs8(wrap(key, HexFormat.of().parseHex(RSA)));
  }

  /**
   * An {@code EC PRIVATE KEY} (RFC 5915).
   *
   * @param parameters the curve, for a key that does not name its own
   */
  static Optional<PrivateKey> ofSec1(byte[] key, byte[] parameters) {
    byte[] curve =
        Der.parse(key).stream()
            .flatMap(sequence -> Der.parse(sequence.content()).stream())
            .filter(field -> field.tag() == Der.FIELD_0)
            .map(Der::content)
            .findFirst()
            .orElse(parameters);
    return ofPkcs8(wrap(key, HexFormat.of().parseHex(EC), curve));
  }

  private static byte[] wrap(byte[] key, byte[]... algorithm) {
    return Der.encode(
        Der.SEQUENCE,
        Der.encode(Der.INTEGER, new byte[] {0}),
        Der.encode(Der.SEQUENCE, algorithm),
        Der.encode(Der.OCTET_STRING, key));
  }

  private static Optional<PrivateKey> decode(String algorithm, byte[] pkcs8) {
    try {
      PrivateKey key =
          KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      if (!(key instanceof RSAKey)) {
        // The JDK decodes keys on curves with which it cannot sign.
        sign(key);
      }
      return Optional.of(key);
    } catch (GeneralSecurityException otherAlgorithm) {
      return Optional.empty();
    }
  }

  /** Whether the two keys are a pair. */
  static boolean match(PrivateKey key, PublicKey other) {
    if (key instanceof RSAKey own) {
      return other instanceof RSAKey rsa && own.getModulus().equals(rsa.getModulus());
    }
    try {
      Signature verifier = signature(key);
      verifier.initVerify(other);
      verifier.update((byte) 1);
      return verifier.verify(sign(key));
    } catch (GeneralSecurityException otherAlgorithm) {
      return false;
    }
  }

  private static byte[] sign(PrivateKey key) throws GeneralSecurityException {
    Signature signer = signature(key);
    signer.initSign(key);
    signer.update((byte) 1);
    return signer.sign();
  }

  private static Signature signature(PrivateKey key) throws GeneralSecurityException {
    String algorithm = key.getAlgorithm();
    return Signature.getInstance(algorithm.equals("EC") ? "SHA256withECDSA" : algorithm);
  }
}
