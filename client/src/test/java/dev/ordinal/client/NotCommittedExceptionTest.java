package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class NotCommittedExceptionTest {
  @Test
  void anUnknownOutcomeIsNotCalledUncommitted() {
    assertThatThrownBy(new Outcome.Unknown(4, 6, "no answer in time")::orThrow)
        .isInstanceOf(NotCommittedException.class)
        .hasMessage(
            "outcome unknown, it may have committed: no answer in time; before you commit it"
                + " again, ask queryOutcome for session 4, sequence 6");
    assertThatThrownBy(new Outcome.Unknown(0, 0, "interrupted")::orThrow)
        .hasMessageEndingWith("read its keys");
  }

  @Test
  void anOutcomeWithoutEffectIsCalledUncommitted() {
    assertThatThrownBy(new Outcome.Invalid("too large")::orThrow)
        .hasMessageStartingWith("not committed: ");
  }
}
