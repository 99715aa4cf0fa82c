package dev.ordinal.manager.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockingWebSocketTest {
  private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

  private BlockingWebSocket receiving(String hex) {
    return new BlockingWebSocket(
        new ByteArrayInputStream(HexFormat.of().parseHex(hex.replace(" ", ""))), sent);
  }

  @Test
  void fragmentsAreJoinedAndAPingBetweenThemIsAnswered() throws IOException {
    assertThat(receiving("020101 890107 8a00 80020203").receive(3)).containsExactly(1, 2, 3);

    byte[] pong = sent.toByteArray();
    assertThat(pong).hasSize(7).startsWith(0x8a, 0x81);
    assertThat(pong[6] ^ pong[2]).isEqualTo(7);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "8800", "820201", "820401020304", "02020102 80020304", "827f8000000000000000"})
  void anEndACutFrameOrAnOversizedMessageFails(String hex) {
    assertThatIOException().isThrownBy(() -> receiving(hex).receive(3));
  }
}
