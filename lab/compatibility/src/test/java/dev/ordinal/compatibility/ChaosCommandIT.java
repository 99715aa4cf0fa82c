package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code ./ordinal chaos} finds planted bugs of the client and of the server. */
@Tag("chaos")
@Tag("long")
class ChaosCommandIT {
  @Test
  void aTransactionThatMissesKeysOutsideItsMirrorIsFound() throws Exception {
    // It needs the launcher of the checkout, because the sources must lie beside it.
    assertThat(LabScript.run("ordinal", "chaos", "--planted-bugs", "M32", "--seed", "1"))
        .contains("| WRONG_MIRROR_READ: ");
  }

  @Test
  @Tag("heavy")
  void subscribersThatStayOnACutOffReplicaAreFound() throws Exception {
    assertThat(LabScript.run("ordinal", "chaos", "--planted-bugs", "M49", "--seed", "1"))
        .contains("| STALLED_VIEW: during broken-link");
  }
}
