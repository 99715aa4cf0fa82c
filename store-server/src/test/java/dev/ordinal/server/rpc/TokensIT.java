package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.AccessChanges.grant;
import static dev.ordinal.server.testing.AccessChanges.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyOperation;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.ordinal.proto.admin.v1.AccessGrpc;
import dev.ordinal.proto.admin.v1.AccessRule;
import dev.ordinal.proto.admin.v1.ChangeAccessReply;
import dev.ordinal.proto.admin.v1.ChangeAccessRequest;
import dev.ordinal.proto.admin.v1.IssuerKey;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.proto.admin.v1.ShowAccessRequest;
import dev.ordinal.proto.admin.v1.TokenKey;
import dev.ordinal.proto.store.v1.CloseSessionRequest;
import dev.ordinal.proto.store.v1.OpenSessionRequest;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Keys and tokens in the forms that issuers give them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TokensIT {
  private static final Duration HOUR = Duration.ofHours(1);

  private final TokenMint mint = new TokenMint("first");
  private TestCluster cluster;
  private Channel admin;
  private RSAKey rsa;

  @BeforeAll
  void start(@TempDir Path folder) throws JOSEException {
    rsa = new RSAKeyGenerator(2048).generate();
    cluster = TestCluster.start(folder, 1);
    AccessChanges.add(cluster.channel(1), List.of(mint.rule()));
    admin = mint.as("admin", cluster.channel(1));
    AccessChanges.add(admin, AccessChanges.administeredBy("admin"));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void aKeySetGivesItsSigningKeysAndNamesTheOthers() throws JOSEException {
    String issuer = "https://keycloak.test/realms/shop";
    String set =
        set(
            key("sig-1").keyUse(KeyUse.SIGNATURE).algorithm(JWSAlgorithm.RS256),
            key("enc-1").keyUse(KeyUse.ENCRYPTION),
            key("wrap").keyOperations(Set.of(KeyOperation.WRAP_KEY)),
            key("sig-2"));
    ChangeAccessReply added = add(ofIssuer(issuer, "", set, "account"));
    assertThat(added.getSkippedKeysList())
        .containsExactly(
            "key 'enc-1': its 'use' is 'enc', not 'sig'",
            "key 'wrap': its 'key_ops' are [wrapKey], without 'verify'");
    assertThat(add(ofIssuer(issuer, "", set, "account")).getUnchanged()).isTrue();

    var claims = claims("f3a1").issuer(issuer).audience(List.of("broker", "account"));
    assertThat(identity(sign("sig-1", claims))).isEqualTo(issuer + "#f3a1");
    assertThat(identity(sign("sig-2", claims))).isEqualTo(issuer + "#f3a1");
    assertThat(identity(sign("enc-1", claims))).contains("the store has no such key");
    assertThat(identity(sign("sig-1", JWSAlgorithm.PS512, claims)))
        .contains("its 'alg' is 'PS512', but the key 'sig-1' is for RS256");
    assertThat(identity(sign("sig-1", claims.audience("ordinal"))))
        .contains("its 'aud' is 'ordinal', but its key is for the audience 'account'");
  }

  @Test
  void aKeyThatCannotVerifyIsRefused() {
    String encrypting = key("e").keyUse(KeyUse.ENCRYPTION).build().toJSONString();
    assertThatThrownBy(() -> add(plain("e", encrypting))).hasMessageContaining("'use' is 'enc'");
    String other = key("e").algorithm(JWSAlgorithm.ES256).build().toJSONString();
    assertThatThrownBy(() -> add(plain("e", other))).hasMessageContaining("'alg' is 'ES256'");
    assertThatThrownBy(() -> add(plain("e", set(key("a"), key("b")))))
        .hasMessageContaining("no key with the 'kid' 'e'; it has ['a', 'b']");
    assertThatThrownBy(() -> add(plain("", set(key("a"), key("a")))))
        .hasMessageContaining("several signing keys");
    assertThatThrownBy(() -> add(plain("", new JWKSet(rsa).toString(false))))
        .hasMessageContaining("private");
    for (String nonsense :
        List.of("", "null", "[]", "{}", "{\"keys\":1}", "{\"keys\":[null,{}]}")) {
      assertThatThrownBy(() -> add(plain("", nonsense))).hasMessageContaining("INVALID_ARGUMENT");
      assertThatThrownBy(() -> add(plain("e", nonsense))).hasMessageContaining("INVALID_ARGUMENT");
    }
  }

  @Test
  void anAccessTokenOfCognitoNamesItsClientInsteadOfAnAudience() throws JOSEException {
    String issuer = "https://cognito.test/eu-west-1_Example";
    String id = "Qm9y+aXM/dGVzdA=";
    add(ofIssuer(issuer, id, set(key("other"), key(id)), "4client2"));
    var claims = claims("7d8c").issuer(issuer).audience(List.of());
    assertThat(identity(sign(id, claims.claim("client_id", "4client2"))))
        .isEqualTo(issuer + "#7d8c");
    assertThat(identity(sign(id, claims.claim("client_id", "web"))))
        .contains("'client_id' is 'web'");
  }

  @Test
  void aSpiffeBundleVerifiesTokensWithoutAnIssuer() throws Exception {
    String bundle =
        set(
            new RSAKey.Builder(rsa.toPublicJWK()).keyUse(KeyUse.parse("x509-svid")),
            key("svid").keyUse(KeyUse.parse("jwt-svid")));
    assertThat(add(plain("", bundle)).getSkippedKeysList()).hasSize(1);
    String workload = "spiffe://example.test/ns/payments/sa/scheduler";
    assertThat(identity(sign("svid", claims(workload)))).isEqualTo(workload);
  }

  @Test
  void ed25519SignaturesAreVerified() throws Exception {
    KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    byte[] encoded = pair.getPublic().getEncoded();
    Base64URL x =
        Base64URL.encode(Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length));
    add(plain("ed", new OctetKeyPair.Builder(Curve.Ed25519, x).build().toJSONString()));
    JWSHeader header = new JWSHeader.Builder(JWSAlgorithm.EdDSA).keyID("ed").build();
    Signature signer = Signature.getInstance("Ed25519");
    signer.initSign(pair.getPrivate());
    JWTClaimsSet claims = claims("vault").build();
    signer.update(new SignedJWT(header, claims).getSigningInput());
    Base64URL signature = Base64URL.encode(signer.sign());

    String token = "%s.%s." + signature;
    assertThat(identity(token.formatted(header.toBase64URL(), claims.toPayload().toBase64URL())))
        .isEqualTo("vault");
    Base64URL forged = claims("admin").build().toPayload().toBase64URL();
    assertThat(identity(token.formatted(header.toBase64URL(), forged)))
        .contains("signature was not");
  }

  @Test
  void theSameSubjectOfTwoIssuersIsTwoIdentities() throws JOSEException {
    String one = "https://issuer.test/a";
    String other = "https://issuer.test/b";
    add(ofIssuer(one, "shared", set(key("shared")), ""));
    add(ofIssuer(other, "shared", set(key("shared")), ""));
    add(grant("a", Right.READ, "a/"));
    add(member("a", one + "#admin"));

    assertThat(status(sign("shared", claims("admin").issuer(one)))).isEqualTo("allowed");
    assertThat(status(sign("shared", claims("admin").issuer(other)))).contains("no right at all");
    assertThat(status(sign("shared", claims("admin").issuer("https://issuer.test/c"))))
        .contains("its 'iss' is 'https://issuer.test/c'", "added for another issuer");
    assertThat(status(sign("shared", claims("admin")))).contains("it has no 'iss'");
    assertThat(status(mint.token(claims(one + "#admin").issuer(one))))
        .as("signed by a key without an issuer")
        .contains("only a token of that issuer");
  }

  @Test
  void aKeyThatGetsAnIssuerAcceptsNoOtherIssuer() throws JOSEException {
    add(plain("bound", set(key("bound"))));
    String foreign = sign("bound", claims("admin").issuer("https://foreign.test"));
    assertThat(identity(foreign)).isEqualTo("admin");
    add(ofIssuer("https://own.test", "bound", set(key("bound")), ""));
    assertThat(identity(foreign)).contains("added for another issuer");
  }

  @Test
  void anAdministratorDoesNotLoseItsIdentityByGivingItsOwnKeyAnIssuer() {
    String own = mint.rule().getTokenKey().getJwk();
    assertThatThrownBy(() -> add(ofIssuer("https://own.test", "first", own, "")))
        .hasMessageContaining("this would make your identity 'https://own.test#admin'");
  }

  @Test
  void clocksMayDifferByAMinute() {
    assertThat(identity(mint.token(claims("ann").notBeforeTime(in(50))))).isEqualTo("ann");
    assertThat(identity(mint.token(claims("ann").expirationTime(in(-10))))).isEqualTo("ann");
    assertThat(identity(mint.token(claims("ann").notBeforeTime(in(300)))))
        .contains("its 'nbf' is", "this replica's clock says");
    assertThat(identity(mint.token(claims("ann").expirationTime(in(-61)))))
        .contains("the token of ann expired at");
  }

  @Test
  void longIdentitiesThatDifferAtTheirEndKeepTheirSessionsApart() {
    String common = "system:serviceaccount:" + "x".repeat(489);
    add(grant("long", Right.READ, "long/"));
    add(member("long", common + "a"));
    add(member("long", common + "b"));
    var first = StoreGrpc.newBlockingStub(mint.as(common + "a", cluster.channel(1)));
    var second = StoreGrpc.newBlockingStub(mint.as(common + "b", cluster.channel(1)));
    OpenSessionRequest.Builder open = OpenSessionRequest.newBuilder();
    open.getSessionBuilder().setTtlMillis(60_000);
    var close =
        CloseSessionRequest.newBuilder()
            .setSession(first.openSession(open.build()).getSession())
            .build();

    assertThatThrownBy(() -> second.closeSession(close)).hasMessageContaining("is not its own");
    assertThat(first.closeSession(close)).isNotNull();
    assertThat(identity(mint.token(claims(common + "ab")))).contains("1 to 512 bytes");
  }

  private static Date in(long seconds) {
    return Date.from(Instant.now().plusSeconds(seconds));
  }

  private static JWTClaimsSet.Builder claims(String subject) {
    return TokenMint.claims(subject, HOUR);
  }

  private RSAKey.Builder key(String id) {
    return new RSAKey.Builder(rsa.toPublicJWK()).keyID(id);
  }

  private static String set(RSAKey.Builder... keys) {
    return new JWKSet(Arrays.stream(keys).<JWK>map(RSAKey.Builder::build).toList()).toString();
  }

  private static AccessRule plain(String name, String jwk) {
    return AccessRule.newBuilder()
        .setTokenKey(TokenKey.newBuilder().setName(name).setJwk(jwk))
        .build();
  }

  private static AccessRule ofIssuer(String issuer, String name, String jwk, String audience) {
    var key =
        IssuerKey.newBuilder().setIssuer(issuer).setName(name).setJwk(jwk).setAudience(audience);
    return AccessRule.newBuilder().setIssuerKey(key).build();
  }

  private ChangeAccessReply add(AccessRule rule) {
    return AccessGrpc.newBlockingStub(admin)
        .change(ChangeAccessRequest.newBuilder().addAdd(rule).build());
  }

  private String sign(String id, JWTClaimsSet.Builder claims) throws JOSEException {
    return sign(id, JWSAlgorithm.RS256, claims);
  }

  private String sign(String id, JWSAlgorithm algorithm, JWTClaimsSet.Builder claims)
      throws JOSEException {
    SignedJWT token =
        new SignedJWT(new JWSHeader.Builder(algorithm).keyID(id).build(), claims.build());
    token.sign(new RSASSASigner(rsa));
    return token.serialize();
  }

  /** The identity that {@code token} proves, or why it is refused. */
  private String identity(String token) {
    try {
      return AccessGrpc.newBlockingStub(TokenMint.with(token, cluster.channel(1)))
          .show(ShowAccessRequest.getDefaultInstance())
          .getIdentity();
    } catch (StatusRuntimeException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** Makes a call that needs some right. */
  private String status(String token) {
    try {
      var _ =
          StoreGrpc.newBlockingStub(TokenMint.with(token, cluster.channel(1)))
              .status(StatusRequest.getDefaultInstance());
      return "allowed";
    } catch (StatusRuntimeException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
