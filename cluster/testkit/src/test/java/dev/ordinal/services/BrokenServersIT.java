package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.diagnosis.Diagnosis.Cause;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.machine.ContainerEvent;
import dev.ordinal.testkit.machine.SimulatedServer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Services behind a load balancer, whose servers break while their containers keep running. */
class BrokenServersIT {
  private static final String BREAKER =
      ", 'deploymentConfiguration': "
          + "{'deploymentCircuitBreaker': {'enable': true, 'rollback': true}}";

  @AutoClose private final SimulatedCluster cluster = SimulatedCluster.start();
  private final WatchedService web = new WatchedService(cluster);

  @BeforeEach
  void addInstance() {
    web.addInstances(1);
  }

  private SimulatedInstance instance() {
    return cluster.instances().getFirst();
  }

  private static String label(String check) {
    return ", 'dockerLabels': {'ordinal.health-check': '%s'}".formatted(check);
  }

  private void define(String fields) {
    web.call(
        "RegisterTaskDefinition",
        """
        {'family': 'web', 'containerDefinitions': [{'name': 'web', 'image': 'any', 'memory': 10,
          'portMappings': [{'containerPort': 80}]%s},
          {'name': 'log', 'image': 'any', 'memory': 10}]}
        """
            .formatted(fields));
  }

  private void begin(String ofContainer, String ofService) {
    define(ofContainer);
    web.call(
        "CreateService",
        """
        {'serviceName': 'web', 'taskDefinition': 'web', 'desiredCount': 1, 'loadBalancers': [
          {'targetGroupArn': 'web', 'containerName': 'web', 'containerPort': 80}]%s}
        """
            .formatted(ofService));
  }

  /** Returns the ID of the service's task. */
  private String create(String ofContainer, String ofService) {
    begin(ofContainer, ofService);
    web.awaitDeployment();
    return web.served().getFirst();
  }

  private Task task(String id) {
    return cluster.tasks().stream().filter(each -> each.id().equals(id)).findAny().orElseThrow();
  }

  private void awaitReplacement(String broken) {
    web.within(100, () -> assertThat(web.served()).hasSize(1).doesNotContain(broken));
    web.within(100, () -> assertThat(web.running()).isEqualTo(web.served()));
  }

  /** Lets the servers of all later tasks start in this state. */
  private void breakNewServers(SimulatedServer.State state) {
    cluster.onContainer(event -> {
      if (event.kind() == ContainerEvent.Kind.STARTED) {
        event.container().probe().enter(state);
      }
    });
  }

  @Test
  void aServerThatEndsIsReplacedAlthoughNobodyAskedForACheck() {
    String broken = create("", "");

    instance().endServer(broken);

    web.within(40, () -> assertThat(web.diagnose("web").cause()).isEqualTo(Cause.UNHEALTHY));
    assertThat(web.why()).contains("http://:80/ refuses connections", "ordinal.health-check");
    awaitReplacement(broken);
    assertThat(task(broken).progress().stoppedReason()).isEqualTo("Task failed ELB health checks");
    assertThat(web.described().path("events").toString())
        .contains("is unhealthy due to (reason http://:80/ refuses connections)");
    assertThat(web.why()).contains("refuses connections");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aServerThatHangsIsReplacedAlsoByTheNextAgent(boolean restarts) {
    String broken = create("", "");

    instance().hangServer(broken);
    if (restarts) {
      instance().restartAgent();
    }

    awaitReplacement(broken);
  }

  @Test
  void aContainerThatIsNotEssentialLeavesNoDeadTarget() {
    String broken = create(", 'essential': false", "");

    instance().endServer(broken);

    awaitReplacement(broken);
  }

  @Test
  void aLabelAndACommandMustBothPass() {
    String broken =
        create(label("tcp://:80") + ", 'healthCheck': {'command': ['CMD', 'true']}", "");

    instance().endServer(broken);

    awaitReplacement(broken);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ", 'dockerLabels': {'ordinal.health-check': 'none'}",
        ", 'healthCheck': {'command': ['CMD', 'true']}"
      })
  void aContainerThatHasChosenGetsNoDefaultCheck(String choice) {
    assertThat(ServerChecks.of(task(create(choice, "")))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"FAILS_REQUESTS", "HANGS", "HAS_ENDED"})
  void aRevisionWithABrokenServerGetsNoRequestAndIsRolledBack(SimulatedServer.State state) {
    String good = create("", BREAKER);
    cluster.always(
        "only the good task serves",
        seen ->
            assertThat(seen.targets(seen.service(cluster.name(), "web").orElseThrow()))
                .filteredOn(Target::isRegistered)
                .extracting(Target::task)
                .containsExactly(good));
    breakNewServers(state);

    web.update("'forceNewDeployment': true");

    web.within(900, () -> assertThat(web.diagnose("web").cause()).isEqualTo(Cause.ROLLED_BACK));
    assertThat(web.why()).contains("Its server fails its health check: http://:80/");
  }

  @Test
  void aServerThatIsSlowToListenIsAwaitedAndExplained() {
    breakNewServers(SimulatedServer.State.HAS_ENDED);
    begin("", "");

    cluster.advance(Duration.ofMinutes(4));

    assertThat(cluster.tasks()).singleElement().matches(Task::isRunning);
    assertThat(web.served()).isEmpty();
    assertThat(web.diagnose("web").cause()).isEqualTo(Cause.SLOW_START);
    assertThat(web.why()).contains("not ready: auto://:80 refuses connections");
  }

  @Test
  void aDefaultCheckDoesNotHastenADeploymentWhoseTasksCrash() {
    String good = create("", BREAKER);
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(20), 1));

    web.update("'forceNewDeployment': true");

    web.within(900, () -> assertThat(web.diagnose("web").cause()).isEqualTo(Cause.ROLLED_BACK));
    assertThat(web.running()).containsExactly(good);
  }

  @Test
  void aSlowServerAndAStalledAgentCostNoTask() {
    String only = create(label("http://:80/healthz interval=1 timeout=5 retries=1"), "");
    cluster.always(
        "it stays healthy",
        seen ->
            assertThat(
                    seen.task(cluster.name(), only).orElseThrow().value().progress().healthStatus())
                .isEqualTo(HealthStatus.HEALTHY));

    instance().slowServer(only, Duration.ofSeconds(4));
    for (int i = 0; i < 8; i++) {
      instance().freezeAgent(Duration.ofSeconds(12));
      cluster.advance(Duration.ofMillis(12_700));
    }
    instance().restartAgent();
    cluster.advance(Duration.ofSeconds(30));

    assertThat(web.served()).containsExactly(only);
    assertThat(cluster.tasks()).hasSize(1);
  }

  @Test
  void aServiceSetsItsOwnDrainTime() {
    String old = create("", ", 'tags': [{'key': 'ordinal:drain', 'value': '100s'}]");
    web.update("'forceNewDeployment': true");
    web.within(60, () -> assertThat(web.served()).doesNotContain(old));

    cluster.advance(Duration.ofSeconds(95));
    assertThat(web.running()).contains(old);
    cluster.advance(Duration.ofSeconds(10));
    assertThat(web.running()).doesNotContain(old);
  }

  @Test
  void settingsThatWouldHaveNoEffectAreRefused() {
    for (String check :
        List.of(
            "/healthz",
            "https://:80/",
            "http://localhost:80/",
            "http://:81/",
            "tcp://:80/healthz",
            "tcp://:80 status=200",
            "http://:80 status=299-200",
            "http://:80 interval=0",
            "http://:80 interval=1 interval=2",
            "http://:80 period=5")) {
      assertThatThrownBy(() -> define(label(check)), check)
          .hasMessageContaining("The label ordinal.health-check");
    }
    String tags = ", 'tags': [{'key': '%s', 'value': '%s'}]";
    assertThatThrownBy(() -> begin("", tags.formatted("ordinal:drain", "2h")))
        .hasMessageContaining("from 0 to 1h");
    assertThatThrownBy(() -> begin("", tags.formatted("ordinal:drain", "soon")))
        .hasMessageContaining("not 'soon'");
    assertThatThrownBy(() -> begin("", tags.formatted("ordinal:drain-time", "60")))
        .hasMessageContaining("would have no effect");
    assertThatThrownBy(() ->
            web.call(
                "CreateCluster",
                "{'clusterName': 'b'%s}".formatted(tags.formatted("ordinal:drain", "60"))))
        .hasMessageContaining("Set it on a service");
  }
}
