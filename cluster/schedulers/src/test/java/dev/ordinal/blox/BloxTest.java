package dev.ordinal.blox;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordinal.manager.model.Realm;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class BloxTest {
  @Test
  void itStaysOnLoopback() {
    Realm realm = new Realm("us-east-1", "000000000000");
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            Blox.start(List.of("127.0.0.1:1"), new InetSocketAddress(0), realm, Duration.ZERO))
        .withMessageContaining("Blox has no access keys");
  }
}
