package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.protocol.Admission;
import dev.ordinal.manager.protocol.Heartbeat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReadinessTest {
  private static final Heartbeat UNCONFIRMED = new Heartbeat(true, null, null, null);

  private final Readiness readiness = new Readiness();

  @Test
  void aManagerThatHasLostItsStoreMakesNoAgentReady() {
    readiness.connected();
    readiness.heard(new Heartbeat(true, 1L, null, null));
    assertThat(readiness.problem(Optional.empty())).isEmpty();
    readiness.disconnected(Admission.Standing.ADMITTED);
    readiness.connected();
    assertThat(readiness.problem(Optional.empty())).isPresent();
    readiness.heard(UNCONFIRMED);
    assertThat(readiness.problem(Optional.empty()).orElseThrow())
        .contains("does not list the agent");
  }

  @Test
  void aManagerOfAnEarlyReleaseNeedNotConfirm() {
    readiness.connected();
    readiness.heard(UNCONFIRMED);
    assertThat(readiness.problem(Optional.empty())).isEmpty();
  }

  @Test
  void aRivalARefusalAndAnImpairmentAreNamed() {
    readiness.disconnected(Admission.Standing.TAKEN);
    assertThat(readiness.problem(Optional.empty()).orElseThrow()).contains("another agent");
    readiness.refused("wrong clock");
    assertThat(readiness.problem(Optional.empty()).orElseThrow()).contains("wrong clock");
    assertThat(readiness.problem(Optional.of("full disk")).orElseThrow()).contains("full disk");
  }
}
