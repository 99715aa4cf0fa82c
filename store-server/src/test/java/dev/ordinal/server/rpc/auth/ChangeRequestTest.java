package dev.ordinal.server.rpc.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.util.Base64URL;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.proto.admin.v1.AccessRule;
import dev.ordinal.proto.admin.v1.ChangeAccessRequest;
import dev.ordinal.proto.admin.v1.TokenKey;
import dev.ordinal.server.access.IdentityRights;
import dev.ordinal.server.access.Revocations;
import dev.ordinal.server.auth.AccessPolicy;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.TokenMint;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ChangeRequestTest {
  private static final AccessPolicy NO_RULES =
      new AccessPolicy(new IdentityRights(Set.of()), Map.of(), Map.of(), Revocations.NONE, true);

  @Test
  void aKeyThatTheVersionBeforeCannotUseNeedsTheNewLevel() throws NoSuchAlgorithmException {
    byte[] encoded =
        KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic().getEncoded();
    Base64URL x =
        Base64URL.encode(Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length));
    String jwk = new OctetKeyPair.Builder(Curve.Ed25519, x).build().toJSONString();
    TokenKey key = TokenKey.newBuilder().setName("ed").setJwk(jwk).build();
    AccessRule known = new TokenMint("known").rule();

    assertThat(levelOf(known)).isEqualTo(FeatureLevel.V0_2);
    assertThat(levelOf(AccessRule.newBuilder().setTokenKey(key).build(), known))
        .isEqualTo(FeatureLevel.V0_3);
    assertThat(levelOf(known, AccessChanges.member("ops", "x".repeat(65))))
        .isEqualTo(FeatureLevel.V0_3);
  }

  private static FeatureLevel levelOf(AccessRule... added) {
    var request = ChangeAccessRequest.newBuilder().addAllAdd(List.of(added)).build();
    return new ChangeRequest(request, NO_RULES).level();
  }
}
