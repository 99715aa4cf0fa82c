package dev.ordinal.blox.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Moment;
import java.util.List;
import org.junit.jupiter.api.Test;

class EnvironmentTest {
  private static final Environment DEPLOYING =
      new Environment("logs", "arn:cluster", "logs:1", "first", List.of())
          .deploying("1", "second", new Moment(1))
          .found(true, List.of());

  @Test
  void aDeploymentThatDoesNotGetThereMakesWayForAnotherDefinitionOnly() {
    assertThat(DEPLOYING.isDeploying()).isTrue();
    Environment changed = DEPLOYING.with("logs:2", "third");
    assertThat(changed.isDeploying()).isFalse();
    assertThat(changed.deploying("2", "fourth", new Moment(2)).deployments())
        .extracting(DaemonDeployment::status)
        .containsExactly(DaemonDeployment.Status.PENDING, DaemonDeployment.Status.COMPLETED);
  }

  @Test
  void whatWasCompletedStaysSoAndHealthIsThatOfNow() {
    Environment completed = DEPLOYING.found(false, List.of());
    Environment grown = completed.found(true, List.of("arn:instance"));
    assertThat(grown.present().orElseThrow().status()).isEqualTo(DaemonDeployment.Status.COMPLETED);
    assertThat(completed.isHealthy()).isTrue();
    assertThat(grown.isHealthy()).isFalse();
  }
}
