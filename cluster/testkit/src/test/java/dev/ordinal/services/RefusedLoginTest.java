package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.diagnosis.Diagnosis.Cause;
import dev.ordinal.testkit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A registry refuses every pull, and the instance still has the old image. */
class RefusedLoginTest {
  @AutoClose private final SimulatedCluster cluster = SimulatedCluster.start();
  private final WatchedService web = new WatchedService(cluster);

  @BeforeEach
  void addInstance() {
    web.addInstances(1);
  }

  private void refuseLogins(Duration time) {
    cluster.instances().getFirst().refuseLogins(time);
  }

  private String state() {
    return web.described().at("/deployments/0/rolloutState").asString();
  }

  @Test
  void theCircuitBreakerRollsTheDeploymentBack() {
    web.create(
        """
        'desiredCount': 1,
        'deploymentConfiguration': {'deploymentCircuitBreaker': {'enable': true, 'rollback': true}}
        """);
    List<String> old = web.running();
    refuseLogins(Duration.ofHours(1));

    web.update("'forceNewDeployment': true");

    web.within(60, () -> assertThat(web.diagnose("web").cause()).isEqualTo(Cause.ROLLED_BACK));
    assertThat(web.why()).contains("CannotPullContainerError: unauthorized");
    assertThat(web.running()).isEqualTo(old);
  }

  @Test
  void withoutABreakerTheOldTasksServeUntilThePullWorks() {
    web.create("'desiredCount': 1");
    List<String> old = web.served();
    refuseLogins(Duration.ofMinutes(1));

    web.update("'forceNewDeployment': true");
    cluster.advance(Duration.ofSeconds(50));

    assertThat(state()).isEqualTo("IN_PROGRESS");
    assertThat(web.diagnose("web").cause()).isEqualTo(Cause.NO_IMAGE);
    assertThat(web.served()).isEqualTo(old);
    web.within(900, () -> assertThat(state()).isEqualTo("COMPLETED"));
    assertThat(web.served()).hasSize(1).isNotEqualTo(old);
  }

  @Test
  void aNewServiceRunsTheCachedImageButItsDeploymentDoesNotComplete() {
    refuseLogins(Duration.ofSeconds(30));

    web.begin("'desiredCount': 1");
    cluster.advance(Duration.ofMinutes(1));
    cluster.instances().getFirst().restartAgent();
    cluster.settle();

    assertThat(web.served()).hasSize(1);
    assertThat(state()).isEqualTo("IN_PROGRESS");
    assertThat(web.why()).contains("may be outdated", "unauthorized", "cannot complete");
    assertThat(web.described().path("events").toString()).containsOnlyOnce("may be outdated");
    web.update("'forceNewDeployment': true");
    web.awaitDeployment();
    assertThat(web.why()).endsWith("Nothing is wrong.");
  }

  @Test
  void aTaskThatEndsIsReplacedFromTheCacheWithAWarning() {
    web.create("'desiredCount': 1");
    String ended = web.served().getFirst();
    refuseLogins(Duration.ofHours(1));

    cluster.exit(ended, 0);

    web.within(60, () -> assertThat(web.served()).hasSize(1).doesNotContain(ended));
    assertThat(web.why()).contains("may be outdated");
    assertThat(String.join(" ", web.diagnose(web.served().getFirst()).sentences()))
        .contains("may be outdated")
        .doesNotContain("Nothing is wrong");
  }
}
