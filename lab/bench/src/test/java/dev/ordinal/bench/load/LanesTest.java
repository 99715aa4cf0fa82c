package dev.ordinal.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.TransactionId;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LanesTest {
  @Test
  void failuresOfOneKindHaveOneReason() {
    Stream<Outcome> outcomes =
        Stream.of(
            new Outcome.Unknown(Optional.of(new TransactionId(7, 1)), "no answer"),
            new Outcome.Unknown(Optional.of(new TransactionId(8, 2)), "no answer"),
            new Outcome.TooOld(OrderId.of(5), OrderId.of(9)),
            new Outcome.TooOld(OrderId.of(6), OrderId.of(10)),
            new Outcome.Invalid("too large"));

    assertThat(outcomes.map(Lanes::reason).distinct())
        .containsExactly("Unknown: no answer", "TooOld", "Invalid: too large");
  }
}
