package dev.ordinal.server.auth;

import com.nimbusds.jose.Algorithm;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyOperation;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.SignedJWT;
import dev.ordinal.server.access.Names;
import java.text.ParseException;
import java.util.List;
import java.util.Set;

/** A public key (JWK, RFC 7517) that verifies tokens, as far as its use and algorithm allow. */
public final class SigningKey {
  private static final int RSA_BITS_MIN = 2048;

  /** The second is how a SPIFFE trust bundle marks its keys for tokens. */
  private static final Set<String> USES = Set.of("sig", "jwt-svid");

  private final JWK jwk;
  private final JWSVerifier verifier;

  /** A key cannot verify tokens. The message says why, and begins with "it". */
  public static final class Unusable extends Exception {
    Unusable(String why) {
      super(why);
    }
  }

  private SigningKey(JWK jwk) throws Unusable {
    requireSigningUse(jwk);
    this.jwk = jwk;
    this.verifier = verifier(jwk);
    if (algorithms().isEmpty()) {
      throw new Unusable(
          "its 'alg' is %s, which is no signature algorithm for such a key"
              .formatted(Names.quoted(String.valueOf(jwk.getAlgorithm()))));
    }
  }

  public static SigningKey parse(String json) throws Unusable {
    try {
      return new SigningKey(JWK.parse(json));
    } catch (ParseException e) {
      throw new Unusable(
          "it is no public key as JSON (RFC 7517): "
              + Names.quoted(String.valueOf(e.getMessage())));
    }
  }

  private static void requireSigningUse(JWK jwk) throws Unusable {
    if (jwk.isPrivate()) {
      throw new Unusable("it has its private part: give the public one only");
    }
    KeyUse use = jwk.getKeyUse();
    if (use != null && !USES.contains(use.identifier())) {
      throw new Unusable("its 'use' is %s, not 'sig'".formatted(Names.quoted(use.identifier())));
    }
    Set<KeyOperation> operations = jwk.getKeyOperations();
    if (operations != null && !operations.contains(KeyOperation.VERIFY)) {
      throw new Unusable("its 'key_ops' are %s, without 'verify'".formatted(operations));
    }
  }

  private static JWSVerifier verifier(JWK jwk) throws Unusable {
    try {
      return switch (jwk) {
        case RSAKey rsa when rsa.size() >= RSA_BITS_MIN -> new RSASSAVerifier(rsa);
        case ECKey ec when !ec.getCurve().equals(Curve.SECP256K1) -> new ECDSAVerifier(ec);
        case OctetKeyPair pair when pair.getCurve().equals(Curve.Ed25519) ->
            new Ed25519Verifier(pair);
        default ->
            throw new Unusable(
                "it must be RSA of 2048 bits or more, EC (P-256, P-384, P-521) or Ed25519");
      };
    } catch (JOSEException e) {
      throw new Unusable("it is malformed: " + Names.quoted(String.valueOf(e.getMessage())));
    }
  }

  /** The one that the key names, or else all that suit its type. */
  List<String> algorithms() {
    Algorithm named = jwk.getAlgorithm();
    return verifier.supportedJWSAlgorithms().stream()
        .map(JWSAlgorithm::getName)
        .filter(name -> named == null || named.getName().equals(name))
        .sorted()
        .toList();
  }

  /** Whether this key made the signature of {@code token}. */
  boolean hasSigned(SignedJWT token) {
    try {
      return token.verify(verifier);
    } catch (JOSEException malformed) {
      return false;
    }
  }

  /** Whether both are the same key, whatever their names and attributes. */
  public boolean isSameAs(SigningKey other) {
    return jwk.getRequiredParams().equals(other.jwk.getRequiredParams());
  }
}
