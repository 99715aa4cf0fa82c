package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordinal.client.internal.wire.PoolText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmountsTest {
  @Test
  void orderSeparatorsAndZerosMakeNoDifference() {
    Amounts amounts = Amounts.of("memory", 2).and("cpu", 1);

    assertThat(Amounts.parse(" memory=2, gpu=0 cpu=01"))
        .isEqualTo(amounts)
        .hasSameHashCodeAs(amounts)
        .hasToString("cpu=1 memory=2");
  }

  @Test
  void aDimensionIsAddedInItsPlaceOrReplacedUpToTheLimit() {
    Amounts some = Amounts.of("b", 2).and("d", 4).and("c", 3).and("a", 1).and("b", 5).and("d", 0);
    assertThat(some).hasToString("a=1 b=5 c=3");

    Amounts most = some;
    for (int i = 3; i < Amounts.DIMENSIONS_MAX; i++) {
      most = most.and("x" + i, 1);
    }
    Amounts full = most;
    assertThatIllegalArgumentException()
        .isThrownBy(() -> full.and("d", 1))
        .withMessageContaining("at most " + Amounts.DIMENSIONS_MAX);
  }

  @ParameterizedTest
  @CsvSource({
    "cpu, NAME=NUMBER",
    "cpu=-1, NAME=NUMBER",
    "cpu=1 cpu=2, twice",
    "größe=1, ASCII",
    "cpu=9223372036854775808, 2^63"
  })
  void anErrorNamesTheCause(String text, String cause) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Amounts.parse(text))
        .withMessageContaining(cause);
  }

  @Test
  void aDimensionMayBeNamedLikeTheRestOfAPool() {
    Pool pool =
        PoolText.parse(Value.of("a.com/gpu=1/8 allocations=2/3 closed=0/1 allocations=7 closed"));

    assertThat(pool.free()).hasToString("a.com/gpu=7 allocations=1 closed=1");
    assertThat(pool.allocations()).isEqualTo(7);
    assertThat(pool.fits(Amounts.NONE)).isFalse();
    assertThat(PoolText.parse(Value.of("allocations=0")).fits(Amounts.NONE)).isTrue();
    assertThat(PoolText.parse(Value.of("allocations=1/5 allocations=2")).allocations())
        .isEqualTo(2);
    for (int i = 0; i < 40; i++) {
      String name = "kind" + i % 20;
      assertThat(PoolText.parse(Value.of(name + "=1/5 allocations=1")).free())
          .hasToString(name + "=4");
    }
  }
}
