package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.fields.FieldTable;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.FakeInstance;
import dev.ordinal.manager.testing.FullDefinition;
import dev.ordinal.manager.testing.TestManager;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import tools.jackson.databind.JsonNode;

/** A field is returned as it was sent, or its request is refused by name. */
class TaskDefinitionApiIT {
  @TempDir private static Path folder;
  private static TestManager manager;
  private static EcsClient ecs;
  private static FakeInstance instance;

  /** The kept fields that came back, as {@code OWNER.FIELD}. */
  private final SortedSet<String> returned = new TreeSet<>();

  @BeforeAll
  static void start() {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    instance = new FakeInstance(manager.port(), "default", "");
  }

  @AfterAll
  static void stop() {
    instance.close();
    manager.close();
  }

  private static JsonNode register(String family, String more) {
    return ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': '%s', %s 'containerDefinitions':
          [{'name': 'main', 'image': 'i', 'memory': 8, 'portMappings': [{'containerPort': 80}]}]}
        """
            .formatted(family, more));
  }

  private static JsonNode describe(String name) {
    return ecs.call(
        "DescribeTaskDefinition", "{'taskDefinition': '%s', 'include': ['TAGS']}".formatted(name));
  }

  @Test
  void aDefinitionIsDescribedWithEveryFieldAndCanBeRegisteredAgainAsDescribed() {
    ecs.call("RegisterTaskDefinition", FullDefinition.text());
    JsonNode described = describe("full").path("taskDefinition");
    assertWithin(EcsClient.json(FullDefinition.text()), described, "");
    assertThat(described.path("compatibilities")).hasToString("[\"EC2\",\"FARGATE\"]");
    assertThat(described.path("registeredAt").asLong()).isPositive();
    JsonNode again =
        ecs.call("RegisterTaskDefinition", described.toString()).path("taskDefinition");
    assertThat(again.path("containerDefinitions"))
        .isEqualTo(described.path("containerDefinitions"));
  }

  private static void assertWithin(JsonNode sent, JsonNode got, String path) {
    if (sent.isObject() && !sent.isEmpty()) {
      sent.forEachEntry((name, value) -> assertWithin(value, got.path(name), path + "/" + name));
    } else if (sent.isArray() && !sent.isEmpty()) {
      assertThat(got.size()).as(path).isEqualTo(sent.size());
      for (int index = 0; index < sent.size(); index++) {
        assertWithin(sent.get(index), got.get(index), path + "/" + index);
      }
    } else {
      assertThat(got).as(path).isEqualTo(sent);
    }
  }

  @ParameterizedTest
  @CsvFileSource(resources = "bad-definitions.txt", delimiter = '|', numLinesToSkip = 1)
  void aBadDefinitionIsRefusedByTheNameOfItsField(
      @Nullable String ofTask, @Nullable String ofContainer, String error) {
    // Container b waits for a only where a does not wait for b by dependsOn.
    boolean waits = ofContainer != null && ofContainer.contains("volumesFrom");
    String body =
        """
        {'family': 'bad', %s 'memory': '64', 'containerDefinitions': [
          {%s 'name': 'a', 'image': 'i'},
          {%s 'name': 'b', 'image': 'i',
           'portMappings': [{'containerPort': 8080, 'name': 'web'}]}]}
        """
            .formatted(
                ofTask == null ? "" : ofTask + ",",
                ofContainer == null ? "" : ofContainer + ",",
                waits ? "'dependsOn': [{'containerName': 'a', 'condition': 'START'}]," : "");
    assertThat(ecs.error("RegisterTaskDefinition", body)).startsWith("400").contains(error);
  }

  @Test
  void aRefusedFieldPassesAtItsNeutralValueAndAnUnknownOneAsNull() {
    String neutral =
        "'inferenceAccelerators': [], 'proxyConfiguration': {'type': ''}, 'later': null,";
    assertThat(register("neutral", neutral).at("/taskDefinition/revision").asInt()).isEqualTo(1);
  }

  @Test
  void aRefusedOperationSaysWhy() {
    assertThat(ecs.error("CreateTaskSet", "{}"))
        .contains("The operation CreateTaskSet is not supported.", "Use UpdateService.");
  }

  @Test
  void anAgentMayReportFieldsOfALaterVersion() {
    assertThat(ecs.call("SubmitTaskStateChange", "{'task': 'a', 'later': 1, 'attachments': []}"))
        .hasToString("{\"acknowledgment\":\"ACCEPT\"}");
  }

  @Test
  void aDeletedRevisionStaysWhileARecordNamesIt() {
    List.of(1, 2, 3).forEach(_ -> register("old", "'tags': [{'key': 'k', 'value': 'v'}],"));
    ecs.run("{'taskDefinition': 'old:1'}");
    ecs.call("DeregisterTaskDefinition", "{'taskDefinition': 'old:1'}");
    ecs.call("DeregisterTaskDefinition", "{'taskDefinition': 'old:2'}");
    JsonNode deleted =
        ecs.call(
            "DeleteTaskDefinitions",
            "{'taskDefinitions': ['old:1', 'old:2', 'old:3', 'old:4', 'old']}");
    assertThat(deleted.path("taskDefinitions").findValuesAsString("status"))
        .containsExactly("DELETE_IN_PROGRESS", "DELETE_IN_PROGRESS");
    assertThat(deleted.path("failures").findValuesAsString("reason"))
        .containsExactly(
            "The task definition is ACTIVE. Deregister it first.",
            "MISSING",
            "Revision is missing.");
    String listing = "{'familyPrefix': 'old', 'status': 'DELETE_IN_PROGRESS'}";
    try (ClusterStore store = ClusterStore.connect(manager.storeAddresses(), "test")) {
      int _ = store.forget(new Moment(0));
      assertThat(ecs.call("ListTaskDefinitions", listing).toString()).contains("old:1", "old:2");
      int _ = store.forget(new Moment(Long.MAX_VALUE));
    }
    assertThat(ecs.call("ListTaskDefinitions", listing).toString())
        .contains("old:1")
        .doesNotContain("old:2");
    assertThat(describe("old:1").path("tags")).hasToString("[{\"key\":\"k\",\"value\":\"v\"}]");
    assertThat(register("old", "").at("/taskDefinition/revision").asInt()).isEqualTo(4);
  }

  @Test
  void pagesOfDefinitionsAndFamiliesAddUpToTheWholeList() {
    Stream.of("web", "web", "web", "web-1", "web-1", "web_2", "webs", "wf")
        .forEach(family -> register(family, ""));
    List<String> all = listed("ListTaskDefinitions", "taskDefinitionArns", "'sort': 'ASC'", 100);
    assertThat(all.stream().map(arn -> arn.substring(arn.indexOf('/') + 1)))
        .containsSequence("web:1", "web:2", "web:3", "web-1:1", "web-1:2", "web_2:1", "webs:1");
    for (int size = 1; size <= 3; size++) {
      assertThat(listed("ListTaskDefinitions", "taskDefinitionArns", "'sort': 'ASC'", size))
          .isEqualTo(all);
      assertThat(listed("ListTaskDefinitions", "taskDefinitionArns", "'sort': 'DESC'", size))
          .isEqualTo(all.reversed());
      assertThat(listed("ListTaskDefinitionFamilies", "families", "'familyPrefix': 'web'", size))
          .containsExactly("web", "web-1", "web_2", "webs");
    }
  }

  private static List<String> listed(String operation, String field, String more, int size) {
    List<String> items = new ArrayList<>();
    String token = "";
    do {
      JsonNode page =
          ecs.call(
              operation, "{%s, 'maxResults': %d, 'nextToken': '%s'}".formatted(more, size, token));
      page.path(field).forEach(item -> items.add(item.asString()));
      token = page.path("nextToken").asString("");
    } while (!token.isEmpty());
    return items;
  }

  @Test
  void everyKeptFieldOfTheTableComesBack() {
    register("kept", "");
    send(
        "RegisterTaskDefinition",
        FullDefinition.text(),
        "DescribeTaskDefinition",
        "{'taskDefinition': 'full'}");
    String cluster = "{'clusters': ['kept'], 'include': ['SETTINGS', 'CONFIGURATIONS']}";
    send(
        "CreateCluster",
        "{'clusterName': 'kept', %s}".formatted(ofCluster("enabled")),
        "DescribeClusters",
        cluster);
    send(
        "UpdateCluster",
        "{'cluster': 'kept', %s}".formatted(ofCluster("enhanced")),
        "DescribeClusters",
        cluster);
    send(
        "UpdateClusterSettings",
        "{'cluster': 'kept', 'settings': [{'name': 'containerInsights', 'value': 'disabled'}]}",
        "DescribeClusters",
        cluster);
    sendProviders();
    sendTasks();
    sendServices();
    assertThat(returned)
        .containsExactlyInAnyOrderElementsOf(
            FieldTable.ECS.owners().values().stream()
                .flatMap(owner ->
                    owner.fields().values().stream()
                        .filter(field -> field.support() == FieldTable.Support.KEPT)
                        .map(field -> owner.name() + "." + field.name()))
                .toList());
  }

  private static String ofCluster(String word) {
    return """
    'settings': [{'name': 'containerInsights', 'value': '%1$s'}],
    'configuration': {'managedStorageConfiguration': {'kmsKeyId': '%1$s'}},
    'serviceConnectDefaults': {'namespace': '%1$s'}
    """
        .formatted(word);
  }

  private static String ofLaunch(String word) {
    return """
    'taskDefinition': 'kept', 'enableExecuteCommand': true, 'networkConfiguration':
      {'awsvpcConfiguration': {'subnets': ['%1$s'], 'securityGroups': ['g'],
        'assignPublicIp': 'DISABLED'}}
    """
        .formatted(word);
  }

  private void sendProviders() {
    String provider =
        """
        {'name': 'kept', 'autoScalingGroupProvider': {%1$s 'managedDraining': '%2$s',
          'managedTerminationProtection': '%2$s', 'managedScaling': {'instanceWarmupPeriod': %3$d}}}
        """;
    send(
        "CreateCapacityProvider",
        provider.formatted("'autoScalingGroupArn': 'group',", "ENABLED", 1),
        "DescribeCapacityProviders",
        "{}");
    send(
        "UpdateCapacityProvider",
        provider.formatted("", "DISABLED", 2),
        "DescribeCapacityProviders",
        "{}");
  }

  private void sendTasks() {
    for (String operation : List.of("RunTask", "StartTask")) {
      String own =
          operation.equals("RunTask")
              ? "'launchType': 'FARGATE', 'platformVersion': '1.4.0'"
              : "'containerInstances': ['%s']".formatted(instance.arn());
      String body =
          """
          {%s, %s, 'referenceId': 'r', 'overrides':
            {'executionRoleArn': 'b', 'ephemeralStorage': {'sizeInGiB': 21}}}
          """
              .formatted(ofLaunch(operation), own);
      String arn = ecs.call(operation, body).at("/tasks/0/taskArn").asString();
      look(operation, body, ecs.call("DescribeTasks", "{'tasks': ['%s']}".formatted(arn)));
    }
  }

  private void sendServices() {
    String service =
        """
        {%2$s, %3$s, 'desiredCount': 0, 'platformVersion': '%1$s',
         'availabilityZoneRebalancing': 'DISABLED',
         'monitoring': {'metricConfigurations': [{'metricNames': ['%1$s']}]},
         'serviceConnectConfiguration': {'enabled': false, 'namespace': '%1$s',
           'logConfiguration': {'logDriver': '%1$s'}, 'accessLogConfiguration': {'format': 'TEXT'},
           'containerConfigurations': [{}],
           'services': [{'ingressPortOverride': 1, 'timeout': {}, 'tls': {},
             'clientAliases': [{'testTrafficRules': {}}]}]},
         'serviceRegistries': [{'registryArn': '%1$s'}],
         'loadBalancers': [{'targetGroupArn': '%1$s', 'containerName': 'main', 'containerPort': 80},
           {'loadBalancerName': '%1$s', 'containerName': 'main', 'containerPort': 80}],
         'deploymentConfiguration': {'alarms': {'enable': false, 'alarmNames': ['%1$s']},
           'earlySuccessCriteria': {'enable': false}}}
        """;
    String created = "'serviceName': 'kept', 'launchType': 'EXTERNAL', 'role': 'role'";
    sendService("CreateService", service.formatted("a", ofLaunch("a"), created));
    sendService("UpdateService", service.formatted("b", ofLaunch("b"), "'service': 'kept'"));
  }

  /** As in ECS, some fields are described only with the service's revision. */
  private void sendService(String operation, String body) {
    send(operation, body, "DescribeServices", "{'services': ['kept']}");
    String revision =
        ecs.call("ListServiceDeployments", "{'service': 'kept'}")
            .at("/serviceDeployments/0/targetServiceRevisionArn")
            .asString();
    String query = "{'serviceRevisionArns': ['%s']}".formatted(revision);
    look(operation, body, ecs.call("DescribeServiceRevisions", query));
  }

  private void send(String operation, String body, String describing, String query) {
    ecs.call(operation, body);
    look(operation, body, ecs.call(describing, query));
  }

  private void look(String operation, String body, JsonNode description) {
    look(operation, EcsClient.json(body.replace('\'', '"')), description);
  }

  private void look(String owner, JsonNode sent, JsonNode description) {
    if (sent.isArray()) {
      sent.forEach(each -> look(owner, each, description));
      return;
    }
    for (FieldTable.Field field :
        Objects.requireNonNull(FieldTable.ECS.owners().get(owner)).fields().values()) {
      JsonNode value = sent.path(field.name());
      // ECS describes the role of a service under another name.
      String name = field.name().equals("role") ? "roleArn" : field.name();
      if (field.object() != null) {
        look(field.object(), value, description);
      } else if (field.support() == FieldTable.Support.KEPT
          && description.findValues(name).contains(value)) {
        returned.add(owner + "." + field.name());
      }
    }
  }
}
