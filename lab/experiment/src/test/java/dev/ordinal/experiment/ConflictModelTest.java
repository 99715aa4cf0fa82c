package dev.ordinal.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.Detection;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ConflictModelTest {
  @Test
  void itAdmitsAFifthOrTwoHundredthsWhicheverIsMore() {
    ConflictModel.Expected large = new ConflictModel.Expected(1, 1);
    assertThat(large.admits(1.19)).isTrue();
    assertThat(large.admits(0.79)).isFalse();
    ConflictModel.Expected small = new ConflictModel.Expected(0.01, 1);
    assertThat(small.admits(0.029)).isTrue();
    assertThat(small.admits(0.031)).isFalse();
  }

  @Test
  void itKnowsPointsWithoutAlternativesOnly() throws IOException {
    ConflictModel model = ConflictModel.load();
    assertThat(model.expected(point(1))).isPresent();
    assertThat(model.expected(point(3))).isEmpty();
  }

  private static ConflictPoint point(int alternatives) {
    ConflictPoint.Way way =
        new ConflictPoint.Way(Detection.RESOURCE, CommitMode.GANG, alternatives);
    return new ConflictPoint("random", way, 32);
  }
}
