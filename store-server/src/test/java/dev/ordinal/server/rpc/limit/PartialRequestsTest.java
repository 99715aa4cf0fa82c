package dev.ordinal.server.rpc.limit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PartialRequestsTest {
  private final PartialRequests<String> unfinished = new PartialRequests<>(100);

  @Test
  void whoeverHasSentMostGivesWay() {
    assertThat(unfinished.grow("stalled", 70)).isNull();
    assertThat(unfinished.grow("small", 10)).isNull();
    assertThat(unfinished.grow("small", 30)).isNull();
    assertThat(unfinished.grow("small", 31)).isEqualTo("stalled");
    assertThat(unfinished.grow("small", 100)).isNull();
  }

  @Test
  void whoWantsMostMayBeTheOneToGiveWay() {
    assertThat(unfinished.grow("small", 30)).isNull();
    assertThat(unfinished.grow("large", 71)).isEqualTo("large");
  }

  @Test
  void whatIsWholeOrGivenUpTakesNoRoom() {
    assertThat(unfinished.grow("first", 100)).isNull();
    unfinished.end("first");
    unfinished.end("first");
    assertThat(unfinished.grow("second", 100)).isNull();
    assertThat(unfinished.grow("third", 1)).isEqualTo("second");
  }
}
