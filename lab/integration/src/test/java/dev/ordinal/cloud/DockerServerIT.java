package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.local.Ports;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.testbed.Http;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real containers behind a load balancer, without any health check of their own. */
@Tag("docker")
class DockerServerIT {
  private static final List<String> MODES = List.of("bridge", "awsvpc", "host");
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @TempDir private Path folder;

  @Test
  void aServerThatEndsInItsContainerIsReplacedInEveryNetworkMode() throws Exception {
    var atOnce = new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO);
    try (TestEngine engine = new TestEngine();
        TestManager manager = TestManager.start(folder);
        Http http = new Http();
        ServiceScheduler scheduler =
            ServiceScheduler.start(manager.storeAddresses(), manager.realm(), atOnce);
        Agent agent =
            new Agent(
                new ManagerClient(
                    http.client(), List.of(URI.create("http://127.0.0.1:" + manager.port()))),
                new Agent.Machine(
                    "default", 1_024, 1_024, List.of(Attribute.of(Attribute.ADDRESS, "127.0.0.1"))),
                engine.runtime(ImagePull.NEVER, folder),
                Optional.empty())) {
      EcsClient ecs = new EcsClient(manager.port());
      ecs.call("CreateCluster", "{}");
      agent.start();
      MODES.forEach(mode -> create(ecs, engine.name(), mode));
      await().atMost(PATIENCE).until(() -> targets(scheduler).size() == MODES.size());
      List<String> broken = targets(scheduler).stream().map(Target::task).toList();

      for (String task : broken) {
        String container =
            ecs.call("DescribeTasks", "{'tasks': ['%s']}".formatted(task))
                .at("/tasks/0/containers/0/runtimeId")
                .asString();
        TestEngine.docker("exec", container, "busybox", "sh", "-c", "kill $(busybox cat /pid)");
      }

      await()
          .atMost(PATIENCE)
          .untilAsserted(() ->
              assertThat(targets(scheduler))
                  .extracting(Target::task)
                  .hasSameSizeAs(MODES)
                  .doesNotContainAnyElementsOf(broken));
      for (Target target : targets(scheduler)) {
        URI page = URI.create("http://127.0.0.1:" + target.port() + "/index.html");
        assertThat(http.send(HttpRequest.newBuilder(page).build()).body()).isEqualTo("hello\n");
      }
    }
  }

  private static void create(EcsClient ecs, String family, String mode) {
    int port = mode.equals("host") ? Ports.free(1).getFirst() : 80;
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': '%s', 'networkMode': '%s', 'containerDefinitions': [
          {'name': 'web', 'image': '%s', 'memory': 32, 'stopTimeout': 1,
           'portMappings': [{'containerPort': %d}], 'entryPoint': ['busybox', 'sh', '-c'],
           'command': ['echo hello >/index.html; httpd -f -p %d -h / & echo $! >/pid; %s']}]}
        """
            .formatted(family, mode, TestEngine.IMAGE, port, port, "busybox sleep 999"));
    ecs.call(
        "CreateService",
        """
        {'serviceName': '%s', 'taskDefinition': '%s', 'desiredCount': 1,
         'loadBalancers': [{'targetGroupArn': '%s', 'containerName': 'web', 'containerPort': %d}]}
        """
            .formatted(mode, family, mode, port));
  }

  private static List<Target> targets(ServiceScheduler scheduler) {
    return scheduler
        .latest()
        .services("default")
        .flatMap(service -> scheduler.latest().targets(service).stream())
        .filter(Target::isRegistered)
        .toList();
  }
}
