package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecordSpanTest {
  private final RecordSpan span = new RecordSpan(10);

  @Test
  void aVersionSurvivesUntilItIsSuperseded() {
    span.add(10, 1);
    span.add(11, 1);
    span.add(11, 2);

    span.supersede(10, 1);
    span.supersede(11, 2);
    assertThat(span.survives(10, 1)).isFalse();
    assertThat(span.survives(11, 1)).isTrue();
    assertThat(span.survives(11, 2)).isFalse();
    assertThat(span.hasSurvivors()).isTrue();

    span.supersede(11, 1);
    assertThat(span.hasSurvivors()).isFalse();
  }

  @Test
  void twoKeysWithTheSameHashLoseNoValue() {
    span.add(10, 7);
    span.add(10, 7);
    span.supersede(10, 7);

    assertThat(span.hasSurvivors()).isTrue();
    assertThat(span.survives(10, 7)).isTrue();
  }

  @Test
  void itsMemoryFollowsTheSurvivors() {
    LongStream.range(0, 10_000).forEach(key -> span.add(10, key));
    long full = span.heapBytes();
    LongStream.range(100, 10_000).forEach(key -> span.supersede(10, key));
    span.trim();

    assertThat(span.heapBytes()).isLessThan(full / 20);
    assertThat(LongStream.range(0, 10_000).filter(key -> span.survives(10, key)))
        .containsExactlyElementsOf(LongStream.range(0, 100).boxed().toList());
  }
}
