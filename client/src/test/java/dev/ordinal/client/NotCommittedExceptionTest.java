package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NotCommittedExceptionTest {
  @Test
  void anUnknownOutcomeIsNotCalledUncommitted() {
    assertThatThrownBy(
            new Outcome.Unknown(Optional.of(new TransactionId(4, 6)), "no answer in time")::orThrow)
        .isInstanceOf(NotCommittedException.class)
        .hasMessage(
            "outcome unknown, it may have committed: no answer in time; before you commit it"
                + " again, ask queryOutcome for session 4, sequence 6");
    assertThatThrownBy(new Outcome.Unknown(Optional.empty(), "interrupted")::orThrow)
        .hasMessageEndingWith("read its keys");
  }

  @Test
  void anOutcomeWithoutEffectIsCalledUncommitted() {
    assertThatThrownBy(new Outcome.Invalid("too large")::orThrow)
        .hasMessageStartingWith("not committed: ");
  }

  @Test
  void aRefusalIsExplainedInWords() {
    var written = new RefusalReason.Written(Key.of("k"), OrderId.of(9), 4);
    Outcome refused =
        new Outcome.Refused(
            List.of(new Refusal(written, "k was written at order ID 9")), OrderId.of(9));

    assertThatThrownBy(refused::orThrow)
        .hasMessage("not committed: refused: k was written at order ID 9");
  }
}
