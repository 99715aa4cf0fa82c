package dev.ordinal.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PollPaceTest {
  @Test
  void aPollSlowsDownUntilItsStateChanges() {
    PollPace pace = new PollPace();

    assertThat(Stream.generate(() -> pace.next("a")).limit(50)).containsOnly(PollPace.BUSY);
    assertThat(Stream.generate(() -> pace.next("a")).limit(50)).containsOnly(PollPace.IDLE);
    assertThat(pace.next("b")).isEqualTo(PollPace.BUSY);
  }
}
