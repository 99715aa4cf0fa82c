package dev.ordinal.client.internal.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.Internals;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.common.Printable;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What cannot be connected to is refused where it is written, not when it is used. */
class AddressTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "127.0.0.1:7411",
        "[::1]:7411",
        "::1:7411",
        "replica-1:1",
        "store.example:65535",
        "STORE:7411"
      })
  void aHostAndAPortAreAnAddress(String address) {
    assertThat(Internals.settings(OrdinalClient.builder(List.of(address))).addresses())
        .containsExactly(address);
  }

  @ParameterizedTest
  @ValueSource(strings = {" 127.0.0.1:7411", "127.0.0.1:7411\n", "\t127.0.0.1:7411 "})
  void blanksAroundItDoNotCount(String address) {
    assertThat(Internals.settings(OrdinalClient.builder(List.of(address))).addresses())
        .containsExactly("127.0.0.1:7411");
  }

  @ParameterizedTest
  @CsvSource({
    "'', port from 1 to 65535",
    "' ', port from 1 to 65535",
    "127.0.0.1, port from 1 to 65535",
    ":7411, port from 1 to 65535",
    "host:, port from 1 to 65535",
    "host:0, port from 1 to 65535",
    "host:65536, port from 1 to 65535",
    "host:+80, port from 1 to 65535",
    "http://127.0.0.1:7411, leave out everything through '://'",
    "my_store:7411, 'letters, digits'",
    "my store:7411, 'letters, digits'",
    "node.1:7411, 'letters, digits'",
    "user@host:7411, 'letters, digits'",
    "host/path:7411, 'letters, digits'",
    "300.0.0.1:7411, 'letters, digits'"
  })
  void anythingElseIsRefusedAndSaysWhatIsAllowed(String address, String allowed) {
    assertThatThrownBy(() -> OrdinalClient.builder(List.of("127.0.0.1:7411", address)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("'" + Printable.of(address) + "'")
        .hasMessageContaining(allowed);
  }
}
