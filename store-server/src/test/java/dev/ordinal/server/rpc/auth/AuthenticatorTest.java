package dev.ordinal.server.rpc.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.RequestFailure;
import io.grpc.Attributes;
import io.grpc.Grpc;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class AuthenticatorTest {
  private static Attributes plaintextFrom(String address) {
    return Attributes.newBuilder()
        .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, new InetSocketAddress(address, 40_000))
        .build();
  }

  @Test
  void aTokenInPlaintextCountsOnlyFromThisMachine() {
    assertThat(
            catchThrowableOfType(
                    RequestFailure.class,
                    () -> Authenticator.requireSecrecy(plaintextFrom("10.0.0.9")))
                .reason())
        .isEqualTo(ErrorReason.BAD_TOKEN);
    for (String here : new String[] {"127.0.0.1", "::1"}) {
      assertThatNoException().isThrownBy(() -> Authenticator.requireSecrecy(plaintextFrom(here)));
    }
  }
}
