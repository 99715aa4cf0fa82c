package dev.ordinal.server.testing;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.ordinal.proto.admin.v1.AccessRule;
import dev.ordinal.proto.admin.v1.TokenKey;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;

/** Signs tokens as an organisation would that has one key. */
public final class TokenMint {
  private static final Duration USUAL = Duration.ofHours(1);

  private final String name;
  private final ECKey key;

  /** {@code name}: of the key. */
  public TokenMint(String name) {
    this.name = name;
    try {
      this.key = new ECKeyGenerator(Curve.P_256).generate();
    } catch (JOSEException e) {
      throw new IllegalStateException("every Java platform has this curve", e);
    }
  }

  /** The rule by which its tokens count. */
  public AccessRule rule() {
    return AccessRule.newBuilder()
        .setTokenKey(TokenKey.newBuilder().setName(name).setJwk(key.toPublicJWK().toJSONString()))
        .build();
  }

  /** The same channel, whose calls are those of {@code identity}. */
  public Channel as(String identity, Channel channel) {
    return with(token(claims(identity, USUAL)), channel);
  }

  /** The same channel, whose calls carry {@code token}. */
  public static Channel with(String token, Channel channel) {
    Metadata headers = new Metadata();
    headers.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  /** What a token says that counts for this long. */
  public static JWTClaimsSet.Builder claims(String identity, Duration left) {
    return new JWTClaimsSet.Builder()
        .subject(identity)
        .audience("ordinal")
        .expirationTime(Date.from(Instant.now().plus(left)));
  }

  public String token(JWTClaimsSet.Builder claims) {
    try {
      return signed(claims, JWSAlgorithm.ES256, new ECDSASigner(key));
    } catch (JOSEException e) {
      throw new IllegalStateException("the key was made for this", e);
    }
  }

  /** As if the public key, which everybody may know, were a secret that both sides share. */
  public String tokenOfPublicKey(JWTClaimsSet.Builder claims) {
    try {
      return signed(claims, JWSAlgorithm.HS256, new MACSigner(key.toPublicJWK().toJSONString()));
    } catch (JOSEException e) {
      throw new IllegalStateException("it is long enough", e);
    }
  }

  private String signed(JWTClaimsSet.Builder claims, JWSAlgorithm algorithm, JWSSigner signer)
      throws JOSEException {
    SignedJWT token =
        new SignedJWT(new JWSHeader.Builder(algorithm).keyID(name).build(), claims.build());
    token.sign(signer);
    return token.serialize();
  }
}
