package dev.ordinal.server.rpc.subscribe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.feed.FeedEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressThrottleTest {
  private static final long INTERVAL = 20;

  private final ProgressThrottle throttle = new ProgressThrottle(0);

  @Test
  void onlyTheLastMarkOfAnIntervalIsSent() {
    assertThat(throttle.pass(mark(1), 0, INTERVAL)).isEqualTo(mark(1));
    assertThat(throttle.pass(mark(2), 5, INTERVAL)).isNull();
    assertThat(throttle.pass(mark(3), 6, INTERVAL)).isNull();
    assertThat(throttle.nanosUntilDue(6)).isEqualTo(14);
    assertThat(throttle.pass(null, 20, INTERVAL)).isEqualTo(mark(3));
    assertThat(throttle.pass(null, 50, INTERVAL)).isNull();
  }

  @Test
  void recordsDoNotWaitAndNoOlderMarkFollowsThem() {
    FeedEvent records = new FeedEvent.Records(List.of());
    assertThat(throttle.pass(mark(1), 0, INTERVAL)).isEqualTo(mark(1));
    assertThat(throttle.pass(mark(2), 1, INTERVAL)).isNull();
    assertThat(throttle.pass(records, 2, INTERVAL)).isEqualTo(records);
    assertThat(throttle.pass(null, 50, INTERVAL)).isNull();
  }

  private static FeedEvent mark(long order) {
    return new FeedEvent.Progress(order);
  }
}
