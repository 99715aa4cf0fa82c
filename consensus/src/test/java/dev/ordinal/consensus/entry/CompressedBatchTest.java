package dev.ordinal.consensus.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CompressedBatchTest {
  private final Random random = new Random(1);

  private Payload noise(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Payload.wrap(bytes);
  }

  @Test
  void aRepeatedValueIsLoggedOnce() {
    List<Payload> commands = Collections.nCopies(8, noise(1_500));
    Payload plain = Batch.encode(commands);

    Payload compressed = CompressedBatch.ifShorter(plain);

    assertThat(compressed.length()).isLessThan(2_000);
    assertThat(Batch.decode(compressed)).isEqualTo(commands);
    assertThat(Entry.batch(compressed).plainLength()).isEqualTo(plain.length());
  }

  @Test
  void aBatchWithoutRepeatsStaysPlain() {
    Payload plain = Batch.encode(List.of(noise(10_000)));

    assertThat(CompressedBatch.ifShorter(plain)).isSameAs(plain);
  }

  @Test
  void everyTruncationIsNoticed() {
    byte[] whole =
        CompressedBatch.ifShorter(Batch.encode(Collections.nCopies(80, noise(100)))).bytes();

    for (int length = 0; length < whole.length; length++) {
      Payload cut = Payload.wrap(Arrays.copyOf(whole, length));
      assertThatIllegalArgumentException().isThrownBy(() -> Batch.decode(cut));
    }
  }
}
