package dev.ordinal.client.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordinal.client.Key;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Utf8Test {
  @Test
  void textIsStoredAsItIs() {
    assertThat(Key.of("Zü東👩\u200d🚀").text()).isEqualTo("Zü東👩\u200d🚀");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a\ud83d", "\ud83da", "\ude80", "\ude80\ud83d"})
  void halfACharacterIsRefusedAndNotReplaced(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Key.of(text))
        .withMessageContaining("unpaired surrogate U+D");
    assertThatIllegalArgumentException().isThrownBy(() -> Value.of(text));
    Transaction.Builder labelled =
        Transaction.blind().put(Key.of("k"), Value.of("v")).label("who", text);
    assertThatIllegalArgumentException().isThrownBy(labelled::build);
  }
}
