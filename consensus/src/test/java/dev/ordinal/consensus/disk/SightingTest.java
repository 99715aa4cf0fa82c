package dev.ordinal.consensus.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SightingTest {
  private static final Boot SEEN = new Boot(7, 70, 100);
  private static final Sighting AT_120 = Sighting.of(SEEN).reaching(120).reaching(110);

  @Test
  void aDiskThatHasAllItsWritesMayReturn() {
    assertThat(AT_120.objectionTo(List.of(SEEN))).isNull();
    assertThat(AT_120.objectionTo(List.of(SEEN, new Boot(8, 80, 120)))).isNull();
  }

  @Test
  void aSnapshotFromTheSameBootIsRecognised() {
    assertThat(AT_120.objectionTo(List.of(SEEN, new Boot(8, 80, 119))))
        .endsWith("it started with 119 log writes, but 120 were durable");
  }

  @Test
  void laterWritesAndBootsDoNotHideTheLoss() {
    assertThat(AT_120.objectionTo(List.of(SEEN, new Boot(8, 80, 119), new Boot(9, 90, 500))))
        .isNotNull();
  }

  @Test
  void aReleaseThatReportsNoWritesIsBelieved() {
    assertThat(AT_120.objectionTo(List.of(SEEN, new Boot(8, 80)))).isNull();
  }
}
