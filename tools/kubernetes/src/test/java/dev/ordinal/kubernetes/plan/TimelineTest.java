package dev.ordinal.kubernetes.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.OrderId;
import dev.ordinal.kubernetes.plan.Ledger.Moment;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimelineTest {
  private static Moment moment(int number) {
    return new Moment("epoch " + number, OrderId.NONE);
  }

  @Test
  void itKnowsTheNewestMomentBeforeItsSpanAndNoMore() {
    Timeline timeline = new Timeline(Duration.ofNanos(35), List.of()).with(moment(0), 0);
    assertThat(timeline.lapsed(34)).isEqualTo(Moment.NONE);
    for (int nanos = 10; nanos <= 1000; nanos += 10) {
      timeline = timeline.with(moment(nanos), nanos);
    }
    assertThat(timeline.lapsed(1000)).isEqualTo(moment(960));
    assertThat(timeline.newestFirst()).hasSize(5);
  }
}
