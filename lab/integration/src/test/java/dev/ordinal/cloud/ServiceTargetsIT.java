package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.services.dns.DnsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import tools.jackson.databind.JsonNode;

/** The real sockets of two service schedulers: their checks of ports, and DNS. */
class ServiceTargetsIT {
  private static final ServiceScheduler.Pace AT_ONCE =
      new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO);

  @TempDir private Path folder;

  private TestManager manager;
  private EcsClient ecs;
  private ServiceScheduler one;
  private ServiceScheduler other;

  @BeforeEach
  void start() {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    manager.addInstance("default", "t2.micro", "us-east-1a");
    manager.addInstance("default", "t2.micro", "us-east-1b");
    one = ServiceScheduler.start(manager.storeAddresses(), manager.realm(), AT_ONCE);
    other = ServiceScheduler.start(manager.storeAddresses(), manager.realm(), AT_ONCE);
    register("cpu");
  }

  @AfterEach
  void stop() {
    one.close();
    other.close();
    manager.close();
  }

  private void register(String name) {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'site', 'containerDefinitions': [
          {'name': '%s', 'image': 'any', 'cpu': 100, 'memory': 10}]}
        """
            .formatted(name));
  }

  private JsonNode service() {
    return ecs.call("DescribeServices", "{'services': ['site']}").path("services").path(0);
  }

  private void awaitStable(int count) {
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() ->
            service().path("runningCount").asInt() == count
                && service().path("pendingCount").asInt() == 0
                && service().path("deployments").size() == 1);
  }

  @Test
  void aTaskBehindALoadBalancerIsDrainedBeforeItStops() throws IOException {
    try (ServerSocket listening = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      drain(listening.getLocalPort());
    }
  }

  private void drain(int port) throws IOException {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'web', 'containerDefinitions': [
          {'name': 'web', 'image': 'any', 'memory': 10,
           'portMappings': [{'containerPort': 80, 'hostPort': %d}]}]}
        """
            .formatted(port));
    String create =
        """
        {'serviceName': 'site', 'taskDefinition': 'web', 'desiredCount': 2, 'loadBalancers': [
          {'targetGroupArn': 'web', 'containerName': 'web', 'containerPort': %d}]}
        """;
    assertThat(ecs.error("CreateService", create.formatted(81)))
        .contains("The container web did not have a container port 81 defined.");
    ecs.call("CreateService", create.formatted(80));
    awaitStable(2);
    await().atMost(Duration.ofMinutes(2)).until(() -> targets() == 2);
    assertNamesAreAnswered(port);
    ecs.call("UpdateService", "{'service': 'site', 'desiredCount': 1}");
    awaitEvent("has stopped 1 running tasks");
    assertThat(messages())
        .containsSubsequence(
            "(service site) has begun draining connections on 1 tasks.",
            "(service site) deregistered 1 targets in (target-group web)");
  }

  private int targets() {
    return one.latest().service("default", "site").map(one.latest()::targets).orElseThrow().size();
  }

  private void assertNamesAreAnswered(int port) throws IOException {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (DnsServer server = DnsServer.start(any, "test.internal", one::latest)) {
      SimpleResolver resolver = new SimpleResolver("127.0.0.1");
      resolver.setPort(server.port());
      for (boolean tcp : new boolean[] {false, true}) {
        resolver.setTCP(tcp);
        assertThat(answer(resolver, "Site.default.test.internal.", Type.A))
            .as("one address, though two tasks are there")
            .containsExactly("127.0.0.1");
        List<String> services =
            answer(resolver, "_http._tcp.site.default.test.internal.", Type.SRV);
        assertThat(services)
            .hasSize(2)
            .allMatch(each -> each.startsWith("0 1 %d ".formatted(port)));
        String first = services.getFirst().substring(services.getFirst().lastIndexOf(' ') + 1);
        assertThat(answer(resolver, first, Type.A)).containsExactly("127.0.0.1");
        assertThat(answer(resolver, "site.default.test.internal.", Type.AAAA)).isEmpty();
        assertThat(answer(resolver, "none.default.test.internal.", Type.A))
            .containsExactly("NXDOMAIN");
        assertThat(answer(resolver, "site.default.example.org.", Type.A))
            .containsExactly("REFUSED");
      }
    }
  }

  @Test
  void aNameThatTwoServicesShareToDnsIsToldOfNeither() throws IOException {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (DnsServer server = DnsServer.start(any, "test.internal", one::latest)) {
      SimpleResolver resolver = new SimpleResolver("127.0.0.1");
      resolver.setPort(server.port());
      create("twin");
      await().until(() -> answer(resolver, "Twin.default.test.internal.", Type.A).isEmpty());
      create("Twin");
      await()
          .until(() ->
              answer(resolver, "Twin.default.test.internal.", Type.A).equals(List.of("NXDOMAIN")));
      ecs.call("DeleteService", "{'service': 'twin'}");
      await().until(() -> answer(resolver, "Twin.default.test.internal.", Type.A).isEmpty());
    }
  }

  private void create(String name) {
    ecs.call(
        "CreateService",
        "{'serviceName': '%s', 'taskDefinition': 'site', 'desiredCount': 0}".formatted(name));
  }

  private static List<String> answer(SimpleResolver resolver, String name, int type)
      throws IOException {
    Message answer =
        resolver.send(Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN)));
    return answer.getRcode() == Rcode.NOERROR
        ? answer.getSection(Section.ANSWER).stream().map(Record::rdataToString).toList()
        : List.of(Rcode.string(answer.getRcode()));
  }

  private void awaitEvent(String what) {
    await().atMost(Duration.ofMinutes(2)).until(() -> messages().toString().contains(what));
  }

  /** The newest first. */
  private List<String> messages() {
    return service()
        .path("events")
        .valueStream()
        .map(event -> event.path("message").asString())
        .toList();
  }
}
