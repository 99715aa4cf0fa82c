package dev.ordinal.manager.webhooks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Webhook;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What becomes of a delivery while its receiver is away, without one. */
class DeliveryTest {
  @Test
  void attemptsBecomeRarerUpToOneAMinute() {
    assertThat(IntStream.of(1, 2, 3, 8, 9, 10, 1_000_000))
        .extracting(failures -> Delivery.pause(failures).toMillis())
        .containsExactly(250L, 500L, 1_000L, 32_000L, 60_000L, 60_000L, 60_000L);
  }

  @Test
  void troubleIsToldSinceItBeganAndEndsWithTheNextAcknowledgment() {
    Webhook.Progress away =
        Webhook.Progress.from(7)
            .refused("no answer", new Moment(1))
            .refused("it answers with status 503", new Moment(2));
    assertThat(away.after()).isEqualTo(7);
    assertThat(away.trouble())
        .isEqualTo(new Webhook.Trouble(new Moment(1), "it answers with status 503"));
    assertThat(away.skippedTo(9).through(12))
        .isEqualTo(new Webhook.Progress(12, new Webhook.Gap(7, 9), null));
  }
}
