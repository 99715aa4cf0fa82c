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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ConditionFactory;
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

  private static final ConditionFactory WAIT = await().pollInterval(Duration.ofMillis(250));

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

  /** Creates a service of two tasks, and returns their processes once both answer. */
  private SortedSet<String> create(String labels, String tags) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Path classes =
        Path.of(HttpTask.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'site', 'containerDefinitions': [
          {'name': 'web', 'image': 'any', 'memory': 64, 'portMappings': [{'containerPort': 80}],
           'dockerLabels': {%s}, 'command': ['%s', '-XX:TieredStopAtLevel=1', '-cp', '%s', '%s']}]}
        """
            .formatted(labels, java, classes, HttpTask.class.getName()));
    ecs.call(
        "CreateService",
        """
        {'serviceName': 'site', 'taskDefinition': 'site', 'desiredCount': 2, 'loadBalancers': [
          {'targetGroupArn': 'web', 'containerName': 'web', 'containerPort': 80}], 'tags': [%s]}
        """
            .formatted(tags));
    WAIT.ignoreExceptions().until(() -> whoAnswers().size() == 2);
    return whoAnswers();
  }

  @Test
  void aServerThatHangsIsReplaced() throws Exception {
    SortedSet<String> both =
        create("'ordinal.health-check': 'auto://:80 interval=1 timeout=2'", "");

    assertThat(new ProcessBuilder("sh", "-c", "kill -STOP " + both.first()).start().waitFor())
        .isZero();

    WAIT.until(() -> ProcessHandle.of(Long.parseLong(both.first())).isEmpty());
    WAIT.ignoreExceptions().until(() -> whoAnswers().size() == 2);
    assertThat(whoAnswers()).contains(both.last()).doesNotContain(both.first());
    assertThat(ecs.call("DescribeServices", "{'services': ['site']}").toString())
        .contains("is unhealthy due to (reason http://:80/ does not answer within 2 s)");
  }

  /** HAProxy does not send a POST again, and these outlast the scheduler's own drain time. */
  @Test
  void noSlowRequestFailsDuringADeployment() throws Exception {
    SortedSet<String> old = create("", "{'key': 'ordinal:drain', 'value': '11s'}");
    HttpRequest slow =
        HttpRequest.newBuilder(proxy.front().resolve("/?" + DRAINING.plusSeconds(3)))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    List<CompletableFuture<HttpResponse<String>>> sent = new ArrayList<>();

    ecs.call("UpdateService", "{'service': 'site', 'forceNewDeployment': true}");
    WAIT.until(() -> {
      sent.add(http.client().sendAsync(slow, HttpResponse.BodyHandlers.ofString()));
      return stopped() == 2;
    });

    assertThat(sent).extracting(each -> each.join().statusCode()).containsOnly(200);
    assertThat(sent).extracting(each -> each.join().body()).containsAnyElementsOf(old);
    assertThat(whoAnswers()).doesNotContainAnyElementsOf(old);
  }

  @Test
  void noRequestIsLostWhileTasksGoAndOthersTakeTheirPlace() throws Exception {
    SortedSet<String> both = create("", "");

    // From here on each request must be answered, or this fails.
    ecs.call("UpdateService", "{'service': 'site', 'desiredCount': 1}");
    WAIT.until(() -> whoAnswers().size() == 1 && stopped() == 1);
    assertThat(both).containsAll(whoAnswers());

    ecs.call("UpdateService", "{'service': 'site', 'desiredCount': 2, 'forceNewDeployment': true}");
    WAIT.until(() -> whoAnswers().size() == 2 && stopped() == 2);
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
