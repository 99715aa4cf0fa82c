package dev.ordinal.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RandomRowsTest {
  @Test
  void everyKeyHas24BytesInTheOrderOfItsNumber() {
    assertThat(RandomRows.key(0).text()).isEqualTo("bench/000000000000000000");
    assertThat(RandomRows.key(12_345).text()).isEqualTo("bench/000000000000012345");
    assertThat(RandomRows.key(RandomRows.KEYS_MAX).text()).hasSize(RandomRows.KEY_BYTES);
  }

  @Test
  void theSameSeedGivesTheSameRows() {
    RandomRows some = new RandomRows(1_000, 256, 7);
    RandomRows same = new RandomRows(1_000, 256, 7);

    assertThat(some.key()).isEqualTo(same.key());
    assertThat(some.value()).isEqualTo(same.value());
    assertThat(some.value().size()).isEqualTo(256);
  }
}
