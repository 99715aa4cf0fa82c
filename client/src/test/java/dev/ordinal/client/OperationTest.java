package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OperationTest {
  private static final Key KEY = Key.of("k");
  private static final Value VALUE = Value.of("v");
  private static final Amounts ONE = Amounts.of("cpu", 1);

  @Test
  void anOperationPrintsAsWhatItDoes() {
    assertThat(Operation.createPool(KEY, ONE))
        .hasToString("CreatePool[key=k, capacity=cpu=1, blind=false]");
    assertThat(Operation.update(KEY, VALUE).asBlind())
        .hasToString("Update[key=k, value=v, blind=true]");
    assertThat(Operation.put(KEY, VALUE))
        .hasToString("Put[key=k, value=v, blind=false, tenure=INSTANCE]");
  }

  @Test
  void anUpdateIsNotAPlainPut() {
    var update = (Operation.Put) Operation.update(KEY, VALUE);
    var put = (Operation.Put) Operation.put(KEY, VALUE);

    assertThat(update).isNotEqualTo(put);
    assertThat(List.of(update.isPlain(), put.isPlain())).containsExactly(false, true);
  }

  @Test
  void impossibleDemandsAreRefusedAtOnce() {
    List<Key> pools = IntStream.range(0, 33).mapToObj(n -> Key.of("p" + n)).toList();

    assertThatIllegalArgumentException()
        .isThrownBy(() -> Demand.of(ONE, KEY, KEY).distinct(2))
        .withMessageContaining("1, but was 2");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Operation.reallocate(KEY, Demand.of(ONE, pools).distinct(33).forced()))
        .withMessageContaining("at most 32");
  }
}
