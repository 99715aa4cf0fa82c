package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.services.dns.DnsServer;
import dev.ordinal.services.plan.Traffic;
import dev.ordinal.testbed.Http;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Requests through HAProxy to real containers, while a deployment fails and an instance drains. */
@Tag("long")
@EnabledIf(
    value = "dev.ordinal.cloud.HaProxy#isHere",
    disabledReason = "skipped: no HAProxy here; install Debian's package haproxy")
@Tag("docker")
class DockerDeploymentIT {
  /** The drain is longer than HAProxy takes to notice it. */
  private static final ServiceScheduler.Pace PACE =
      new ServiceScheduler.Pace(Duration.ZERO, Duration.ofSeconds(4));

  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @TempDir private Path folder;

  @Test
  void noRequestFailsDuringARollbackAndADrain() throws Exception {
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (TestEngine engine = new TestEngine();
        TestManager manager = TestManager.start(folder);
        ServiceScheduler scheduler =
            ServiceScheduler.start(manager.storeAddresses(), manager.realm(), PACE);
        DnsServer names = DnsServer.start(anyPort, "ordinal.internal", scheduler::latest);
        HaProxy proxy = HaProxy.start(folder, names.port())) {
      Site site = new Site(new EcsClient(manager.port()), new Http(), proxy.front());
      site.ecs().call("CreateCluster", "{}");
      try (Agent one = site.agent(manager, engine, folder);
          Agent other = site.agent(manager, engine, folder)) {
        one.start();
        other.start();
        site.create(site.register(engine, "good", "true"));
        site.rollBack(site.register(engine, "bad", "false"));
        site.drain();
      } finally {
        site.http().close();
      }
    }
  }

  private record Site(EcsClient ecs, Http http, URI front) {
    Agent agent(TestManager manager, TestEngine engine, Path folder) {
      return new Agent(
          new ManagerClient(
              http.client(), List.of(URI.create("http://127.0.0.1:" + manager.port()))),
          new Agent.Machine(
              "default", 1_024, 1_024, List.of(Attribute.of(Traffic.ADDRESS, "127.0.0.1"))),
          engine.runtime(ImagePull.NEVER, folder),
          Optional.empty());
    }

    /** A web server that answers {@code text}. The bad one too, so that a request would show it. */
    String register(TestEngine engine, String text, String check) {
      return ecs.call(
              "RegisterTaskDefinition",
              """
              {'family': '%s', 'networkMode': 'awsvpc', 'containerDefinitions': [
                {'name': 'web', 'image': '%s', 'memory': 32,
                 'portMappings': [{'containerPort': 80}],
                 'entryPoint': ['busybox', 'sh', '-c'],
                 'command': ['echo %s > /index.html; exec busybox httpd -f -h /'],
                 'healthCheck': {'command': ['CMD', 'busybox', '%s'],
                   'interval': 5, 'retries': 1}}]}
              """
                  .formatted(engine.name(), TestEngine.IMAGE, text, check))
          .at("/taskDefinition/taskDefinitionArn")
          .asString();
    }

    void create(String definition) {
      ecs.call(
          "CreateService",
          """
          {'serviceName': 'site', 'taskDefinition': '%s', 'desiredCount': 2,
           'deploymentConfiguration': {'deploymentCircuitBreaker': {
             'enable': true, 'rollback': true,
             'thresholdConfiguration': {'type': 'COUNT', 'value': 2}}},
           'loadBalancers': [
             {'targetGroupArn': 'web', 'containerName': 'web', 'containerPort': 80}]}
          """
              .formatted(definition));
      await()
          .atMost(PATIENCE)
          .until(() -> status().equals("SUCCESSFUL") && get().statusCode() == 200);
    }

    void rollBack(String definition) {
      JsonNode before = tasks("{}");
      ecs.call(
          "UpdateService", "{'service': 'site', 'taskDefinition': '%s'}".formatted(definition));
      requestUntil(() -> status().equals("ROLLBACK_SUCCESSFUL"));
      assertThat(tasks("{}")).isEqualTo(before);
    }

    void drain() {
      String task = tasks("{}").path(0).asString();
      String describe = "{'tasks': ['%s']}".formatted(task);
      String instance =
          ecs.call("DescribeTasks", describe).at("/tasks/0/containerInstanceArn").asString();
      ecs.call(
          "UpdateContainerInstancesState",
          "{'containerInstances': ['%s'], 'status': 'DRAINING'}".formatted(instance));
      requestUntil(() ->
          ecs.call("DescribeTasks", describe).at("/tasks/0/lastStatus").asString().equals("STOPPED")
              && tasks("{'containerInstance': '%s'}".formatted(instance)).isEmpty());
      assertThat(tasks("{}")).hasSize(2);
    }

    private JsonNode tasks(String request) {
      return ecs.call("ListTasks", request).path("taskArns");
    }

    private String status() {
      return ecs.call("ListServiceDeployments", "{'service': 'site'}")
          .at("/serviceDeployments/0/status")
          .asString();
    }

    /** Each request must be answered by the good revision. */
    private void requestUntil(Callable<Boolean> isDone) {
      await()
          .atMost(PATIENCE)
          .until(() -> {
            for (int i = 0; i < 4; i++) {
              assertThat(get().body()).isEqualTo("good\n");
            }
            return isDone.call();
          });
    }

    private HttpResponse<String> get() throws IOException, InterruptedException {
      return http.send(HttpRequest.newBuilder(front).build());
    }
  }
}
