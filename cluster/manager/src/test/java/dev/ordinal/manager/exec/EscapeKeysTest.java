package dev.ordinal.manager.exec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EscapeKeysTest {
  private final EscapeKeys keys = new EscapeKeys();

  private Optional<String> type(String text) {
    return keys.filter(ByteString.copyFromUtf8(text)).map(ByteString::toStringUtf8);
  }

  @Test
  void onlyATildeAndADotAtTheStartOfALineEndTheSession() {
    assertThat(type("ls ~.\r~/run\r~~.\r~")).contains("ls ~.\r~/run\r~.\r");
    assertThat(type(".")).isEmpty();
  }
}
