package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.services.dns.DnsServer;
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
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Real requests through a real HAProxy, which learns by DNS where the tasks of a service are. */
@EnabledIf(
    value = "dev.ordinal.cloud.HaProxy#isHere",
    disabledReason = "skipped: no HAProxy here; install Debian's package haproxy")
class BalancerIT {
  /** Longer than HAProxy takes to hear of it. */
  private static final Duration DRAINING = Duration.ofSeconds(4);

  private static final ServiceScheduler.Pace PACE =
      new ServiceScheduler.Pace(Duration.ZERO, DRAINING);

  /** This many answers in a row tell who there is. */
  private static final int ROUND = 12;

  @TempDir private Path folder;

  private final Http http = new Http();
  private TestManager manager;
  private EcsClient ecs;
  private Agent agent;
  private ServiceScheduler scheduler;
  private DnsServer names;
  private HaProxy proxy;

  @BeforeEach
  void start() throws IOException {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    agent =
        new Agent(
            new ManagerClient(
                http.client(), List.of(URI.create("http://127.0.0.1:" + manager.port()))),
            new Agent.Machine("default", 1_024, 1_024, List.of()),
            new ProcessRuntime(folder.resolve("tasks"), Duration.ofSeconds(5)),
            Optional.empty());
    agent.start();
    scheduler = ServiceScheduler.start(manager.storeAddresses(), manager.realm(), PACE);
    names =
        DnsServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            "ordinal.internal",
            scheduler::latest);
    proxy = HaProxy.start(folder, names.port());
  }

  @AfterEach
  void stop() {
    proxy.close();
    names.close();
    scheduler.close();
    agent.close();
    manager.close();
    http.close();
  }

  @Test
  void noRequestIsLostWhileTasksGoAndOthersTakeTheirPlace() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Path classes =
        Path.of(HttpTask.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'site', 'containerDefinitions': [
          {'name': 'web', 'image': 'any', 'memory': 64, 'portMappings': [{'containerPort': 80}],
           'command': ['%s', '-XX:TieredStopAtLevel=1', '-cp', '%s', '%s']}]}
        """
            .formatted(java, classes, HttpTask.class.getName()));
    ecs.call(
        "CreateService",
        """
        {'serviceName': 'site', 'taskDefinition': 'site', 'desiredCount': 2, 'loadBalancers': [
          {'targetGroupArn': 'web', 'containerName': 'web', 'containerPort': 80}]}
        """);
    await().ignoreExceptions().until(() -> whoAnswers().size() == 2);
    SortedSet<String> both = whoAnswers();

    // From here on each request must be answered, or this fails.
    ecs.call("UpdateService", "{'service': 'site', 'desiredCount': 1}");
    await().until(() -> whoAnswers().size() == 1 && stopped() == 1);
    assertThat(both).containsAll(whoAnswers());

    ecs.call("UpdateService", "{'service': 'site', 'desiredCount': 2, 'forceNewDeployment': true}");
    await().until(() -> whoAnswers().size() == 2 && stopped() == 2);
    assertThat(whoAnswers()).doesNotContainAnyElementsOf(both);
  }

  private int stopped() {
    return ecs.call("ListTasks", "{'desiredStatus': 'STOPPED'}").path("taskArns").size();
  }

  /** Those that answer now; each request has to be answered. */
  private SortedSet<String> whoAnswers() throws IOException, InterruptedException {
    SortedSet<String> names = new TreeSet<>();
    for (int i = 0; i < ROUND; i++) {
      HttpResponse<String> answer = http.send(HttpRequest.newBuilder(proxy.front()).build());
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      names.add(answer.body());
    }
    return names;
  }
}
