package dev.ordinal.chaos.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;

class FailureTextTest {
  private final ConditionFactory wait =
      await("a leader")
          .pollInSameThread()
          .pollInterval(Duration.ofMillis(1))
          .atMost(Duration.ofMillis(20));

  @Test
  void aTimeoutNamesWhatWasAwaitedAndNoJavaCode() {
    assertThat(FailureText.of(catchException(() -> wait.until(() -> false))))
        .isEqualTo("timed out after 20 milliseconds, waiting for a leader");
  }

  @Test
  void aTimeoutKeepsTheLastAnswer() {
    assertThat(FailureText.of(catchException(() -> wait.until(() -> 7, _ -> false))))
        .startsWith("timed out after 20 milliseconds, waiting for a leader; the last answer was ");
  }

  @Test
  void anotherFailureKeepsItsMessage() {
    assertThat(FailureText.of(new IOException("no space"))).isEqualTo("no space");
  }
}
