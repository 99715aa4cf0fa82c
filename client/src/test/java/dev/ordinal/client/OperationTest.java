package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OperationTest {
  private static final Key KEY = Key.of("k");
  private static final Amounts ONE = Amounts.of("cpu", 1);

  @Test
  void impossibleDemandsAreRefusedAtOnce() {
    List<Key> pools = IntStream.range(0, 33).mapToObj(n -> Key.of("p" + n)).toList();

    assertThatIllegalArgumentException()
        .isThrownBy(() -> Demand.of(ONE, KEY, KEY).distinct(2))
        .withMessageContaining("1, but was 2");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Operation.reallocate(KEY, Demand.of(ONE, pools).distinct(33).forced()))
        .withMessageContaining("at most 32");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Demand(ONE, pools, 1, Demand.Kind.EXCLUSIVE))
        .withMessageContaining("leave out 'cpu=1'");
  }
}
