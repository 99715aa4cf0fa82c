package dev.ordinal.manager.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.testing.SimulatedEcs;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

@OrdinalTest
class ClusterMetricsIT {
  private static final String WEB = "{cluster=\"default\",service=\"web\"} ";
  private final ClusterMetrics metrics = new ClusterMetrics();

  private String scrapeLater(SimulatedCluster cluster) {
    cluster.advance(Duration.ofSeconds(45));
    Inspector inspector =
        new Inspector(cluster.catalog(), new Moment(cluster.now().toEpochMilli()));
    return MetricPage.text(page -> metrics.write(inspector, page));
  }

  @Test
  void metricsFollowAServiceAndEndWithIt(SimulatedCluster cluster) {
    SimulatedEcs ecs = new SimulatedEcs(cluster);
    SimulatedInstance instance = cluster.addInstance(InstanceSpec.of(200, 200));
    cluster.define("web", 100, 100);
    ecs.call("CreateService", "{'serviceName': 'web', 'taskDefinition': 'web', 'desiredCount': 3}");
    assertThat(scrapeLater(cluster))
        .contains(
            "ordinal_service_desired_tasks" + WEB + "3\n",
            "ordinal_service_running_tasks" + WEB + "2\n",
            "ordinal_service_unhealthy_tasks" + WEB + "0\n",
            "ordinal_service_outdated_images" + WEB + "0\n",
            "ordinal_service_deployment_seconds" + WEB + "45\n")
        .doesNotContain("ordinal_instance_");

    cluster.exit(instance.runningTasks().getFirst(), 1);
    String once = "ordinal_service_restarts_total" + WEB + "1\n";
    assertThat(scrapeLater(cluster)).contains(once);
    instance.drain();
    instance.crashAgent();
    assertThat(scrapeLater(cluster))
        .contains(once, "ordinal_instance_draining_tasks{", "ordinal_instance_disconnected{");

    ecs.call("DeleteService", "{'service': 'web', 'force': true}");
    assertThat(scrapeLater(cluster)).doesNotContain(WEB);
  }

  @Test
  void gaugesShowTheTasksThatWaitForRoom(SimulatedCluster cluster) {
    cluster.define("web", 100, 100);
    new SimulatedEcs(cluster)
        .call("RunTask", "{'taskDefinition': 'web', 'launchType': 'FARGATE', 'count': 2}");
    assertThat(scrapeLater(cluster))
        .contains(
            "ordinal_cluster_provisioning_tasks{cluster=\"default\"} 2\n",
            "ordinal_cluster_provisioning_seconds{cluster=\"default\"} 45\n");
  }

  @Test
  void aLostTaskDoesNotCountAsWaiting(SimulatedCluster cluster) {
    SimulatedInstance instance = cluster.addInstance(InstanceSpec.of(200, 200));
    cluster.addInstance(InstanceSpec.of(10, 10));
    cluster.define("web", 100, 100);
    instance.hangStarts(Duration.ofMinutes(3));
    new SimulatedEcs(cluster)
        .call(
            "CreateService", "{'serviceName': 'web', 'taskDefinition': 'web', 'desiredCount': 1}");
    String none = "ordinal_service_pending_seconds" + WEB + "0\n";
    assertThat(scrapeLater(cluster)).doesNotContain(none);
    instance.crashAgent();
    cluster.advance(Duration.ofSeconds(30));
    assertThat(scrapeLater(cluster)).contains(none);
  }

  @Test
  void demandTellsWhatAnotherInstanceWouldStart(SimulatedCluster cluster) {
    cluster.addInstance(InstanceSpec.of(1_024, 100));
    SimulatedInstance tiny = cluster.addInstance(InstanceSpec.of(1, 1));
    cluster.define("core", 1_024, 10);
    cluster.define("huge", 4_096, 10);
    cluster.define("small", 0, 10);
    cluster.shares().setQuota("team", Amounts.NONE, Amounts.UNLIMITED.withCpu(3_072));
    cluster.shares().pause("halted");
    cluster.jobs().submit("many", JobSpec.of("core", 7).withShare("team"));
    cluster.settle();
    cluster.jobs().submit("gang", JobSpec.gang("core", 2));
    cluster.jobs().submit("huge", JobSpec.of("huge", 1));
    cluster.jobs().submit("later", JobSpec.of("core", 5).after("many"));
    cluster.jobs().submit("orphan", JobSpec.of("small", 2).withScheduler("absent"));
    cluster.jobs().submit("halted", JobSpec.of("small", 3).withScheduler("halted"));
    cluster.call("RunTask", Map.of("taskDefinition", "core", "launchType", "FARGATE"));
    cluster.call(
        "CreateService", Map.of("serviceName", "web", "taskDefinition", "core", "desiredCount", 3));

    assertThat(scrapeLater(cluster).replace("\"", "").replace(",cluster=default", "").lines())
        .contains(
            "ordinal_demand_cpu_cores{cause=room} 8",
            "ordinal_demand_memory_bytes{cause=room} " + (80 << 20),
            "ordinal_demand_tasks{cause=ceiling} 4",
            "ordinal_demand_cpu_cores{cause=never_fits} 4",
            "ordinal_demand_tasks{cause=held} 5",
            "ordinal_demand_tasks{cause=scheduler} 2",
            "ordinal_demand_tasks{cause=paused} 3",
            "ordinal_cluster_idle_instances{cluster=default} 1",
            "ordinal_instance_idle{cluster=default,container_instance=%s} 1".formatted(tiny.id()));
  }
}
