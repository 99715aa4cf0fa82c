package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.engine.planning.PlacementExplanation;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The API without agents, by HTTP, over a real store. */
class EcsApiIT {
  @TempDir private static Path folder;
  private static TestManager manager;
  private static EcsClient ecs;

  @BeforeAll
  static void start() {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    ecs.call("RegisterTaskDefinition", definition("web", "'cpu': 10"));
    ecs.call("RegisterTaskDefinition", definition("gone", "'cpu': 10"));
    ecs.call("DeregisterTaskDefinition", "{'taskDefinition': 'gone:1'}");
  }

  @AfterAll
  static void stop() {
    manager.close();
  }

  private static String definition(String family, String more) {
    return """
    {'family': '%s', 'containerDefinitions': [
      {'name': 'main', 'image': 'httpd', 'memory': 300, %s}]}
    """
        .formatted(family, more);
  }

  @Test
  void aClusterIsMadeDescribedListedAndDeleted() {
    JsonNode created = ecs.call("CreateCluster", "{'clusterName': 'test'}").path("cluster");
    assertThat(created.toString())
        .isEqualTo(
            """
            {"clusterArn":"arn:aws:ecs:us-east-1:012345678910:cluster/test",\
            "clusterName":"test","status":"ACTIVE","registeredContainerInstancesCount":0,\
            "runningTasksCount":0,"pendingTasksCount":0,"activeServicesCount":0,\
            "statistics":[],"tags":[],"settings":[{"name":"containerInsights","value":"disabled"}],\
            "capacityProviders":[],"defaultCapacityProviderStrategy":[]}\
            """);
    assertThat(ecs.call("CreateCluster", "{'clusterName': 'test'}").path("cluster"))
        .isEqualTo(created);
    assertThat(ecs.call("ListClusters", "{}").path("clusterArns").toString())
        .contains("cluster/default", "cluster/test");
    ecs.call("DeleteCluster", "{'cluster': 'test'}");
    assertThat(ecs.call("ListClusters", "{}").toString()).doesNotContain("cluster/test");
    JsonNode described = ecs.call("DescribeClusters", "{'clusters': ['test', 'none']}");
    assertThat(described.path("clusters").path(0).path("status").asString()).isEqualTo("INACTIVE");
    assertThat(described.path("failures").toString())
        .isEqualTo(
            """
            [{"arn":"arn:aws:ecs:us-east-1:012345678910:cluster/none","reason":"MISSING"}]\
            """);
  }

  @Test
  void revisionsCountUpWhateverBecomesOfThem() {
    assertThat(revision(ecs.call("RegisterTaskDefinition", definition("app", "'cpu': 1"))))
        .isEqualTo(1);
    assertThat(revision(ecs.call("RegisterTaskDefinition", definition("app", "'cpu': 2"))))
        .isEqualTo(2);
    ecs.call("DeregisterTaskDefinition", "{'taskDefinition': 'app:2'}");
    assertThat(revision(ecs.call("DescribeTaskDefinition", "{'taskDefinition': 'app'}")))
        .isEqualTo(1);
    assertThat(revision(ecs.call("RegisterTaskDefinition", definition("app", "'cpu': 3"))))
        .isEqualTo(3);
    JsonNode listed =
        ecs.call("ListTaskDefinitions", "{'familyPrefix': 'app', 'sort': 'DESC', 'maxResults': 1}");
    assertThat(listed.path("taskDefinitionArns").toString()).contains("app:3");
    String next =
        "{'familyPrefix': 'app', 'sort': 'DESC', 'nextToken': '%s'}"
            .formatted(listed.path("nextToken").asString());
    assertThat(ecs.call("ListTaskDefinitions", next).toString())
        .contains("app:1")
        .doesNotContain("app:3", "app:2", "nextToken");
  }

  @Test
  void aTaskMayHaveASizeOfItsOwn() {
    JsonNode registered =
        ecs.call(
                "RegisterTaskDefinition",
                """
                {'family': 'sized', 'cpu': '.25 vCPU', 'memory': '0.5GB',
                 'requiresCompatibilities': ['EC2'], 'executionRoleArn': 'arn:aws:iam::1:role/r',
                 'containerDefinitions': [{'name': 'main', 'image': 'httpd'}]}
                """)
            .path("taskDefinition");
    assertThat(registered.path("cpu").asString()).isEqualTo("256");
    assertThat(registered.path("memory").asString()).isEqualTo("512");
    assertThat(registered.path("requiresCompatibilities").toString()).isEqualTo("[\"EC2\"]");
    assertThat(registered.path("executionRoleArn").asString()).isEqualTo("arn:aws:iam::1:role/r");
  }

  @Test
  void anUpdateChangesWhatItNamesAndNothingElse() {
    ecs.call(
        "CreateService",
        """
        {'serviceName': 'kept', 'taskDefinition': 'web', 'desiredCount': 0,
         'deploymentConfiguration': {'maximumPercent': 300, 'minimumHealthyPercent': 50},
         'placementStrategy': [{'type': 'binpack', 'field': 'cpu'}],
         'placementConstraints': [{'type': 'distinctInstance'}]}
        """);
    JsonNode updated =
        ecs.call(
                "UpdateService",
                """
                {'service': 'kept', 'deploymentConfiguration': {'maximumPercent': 150},
                 'placementStrategy': [{'type': 'random'}]}
                """)
            .path("service");
    ecs.call("DeleteService", "{'service': 'kept'}");
    assertThat(updated.path("deploymentConfiguration").toString())
        .isEqualTo("{\"maximumPercent\":150,\"minimumHealthyPercent\":50}");
    assertThat(updated.path("placementStrategy").path(0).path("type").asString())
        .isEqualTo("random");
    assertThat(updated.path("placementConstraints").path(0).path("type").asString())
        .isEqualTo("distinctInstance");
    assertThat(updated.path("deployments").size()).isEqualTo(1);
  }

  private static int revision(JsonNode answer) {
    return answer.path("taskDefinition").path("revision").asInt();
  }

  @ParameterizedTest
  @CsvFileSource(
      resources = "bad-input.txt",
      delimiter = '|',
      quoteCharacter = '`',
      numLinesToSkip = 1)
  void badInputHasTheErrorThatClientsKnow(String operation, String body, String error) {
    assertThat(ecs.error(operation, body)).startsWith("400 " + error);
  }

  @Test
  void aServiceIsWrittenDownAsItIsWanted() {
    String wanted = "{'serviceName': 'site', 'taskDefinition': 'web', 'desiredCount': 2}";
    JsonNode service = ecs.call("CreateService", wanted).path("service");
    assertThat(service.path("deployments").path(0).path("status").asString()).isEqualTo("PRIMARY");
    assertThat(ecs.call("CreateService", wanted).path("service")).isEqualTo(service);
    assertThat(ecs.error("CreateService", wanted.replace("2", "3")))
        .isEqualTo("400 InvalidParameterException: Creation of service was not idempotent.");
    assertThat(ecs.error("DeleteService", "{'service': 'site'}"))
        .isEqualTo(
            "400 InvalidParameterException: The service cannot be stopped while it is scaled above"
                + " 0.");
    JsonNode deploying =
        ecs.call(
                "UpdateService",
                "{'service': 'site', 'desiredCount': 0, 'forceNewDeployment': true}")
            .path("service");
    assertThat(deploying.path("deployments").values())
        .extracting(deployment -> deployment.path("status").asString())
        .containsExactly("PRIMARY", "ACTIVE");
    ecs.call("DeleteService", "{'service': 'site'}");
    assertThat(ecs.call("ListServices", "{}").toString()).isEqualTo("{\"serviceArns\":[]}");
    assertThat(ecs.error("UpdateService", "{'service': 'site'}"))
        .startsWith("400 ServiceNotActiveException");
  }

  @Test
  void aRequestHasAtMostFiftyTags() {
    String tags = String.join(",", Collections.nCopies(51, "{'key': 'a'}"));
    assertThat(ecs.error("RunTask", "{'taskDefinition': 'web', 'tags': [%s]}".formatted(tags)))
        .endsWith("A resource has at most 50 tags, not 51.");
  }

  @Test
  void aServiceWithALoadBalancerHasANameThatDnsTellsFromOthers() {
    ecs.call("CreateCluster", "{'clusterName': 'Default'}");
    ecs.call(
        "RegisterTaskDefinition", definition("page", "'portMappings': [{'containerPort': 80}]"));
    String shop =
        """
        {'cluster': 'Default', 'serviceName': 'Shop', 'taskDefinition': 'page', 'desiredCount': 0,
          'loadBalancers': [
            {'loadBalancerName': 'l', 'containerName': 'main', 'containerPort': 80}]}
        """;
    String other = "{'serviceName': 'shop', 'taskDefinition': 'web', 'desiredCount': 0}";
    ecs.call("CreateService", shop);
    ecs.call("CreateService", shop);
    assertThat(ecs.error("CreateService", other))
        .startsWith(
            "400 InvalidParameterException: DNS could not tell the service shop from Shop in the"
                + " cluster Default");
    ecs.call("DeleteService", "{'cluster': 'Default', 'service': 'Shop'}");
    ecs.call("CreateService", other);
    ecs.call("DeleteService", "{'service': 'shop'}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/tcs/ws", "/acs/ws", "/events?after=x"})
  void whoeverOpensTheWrongDoorIsToldSo(String path) throws Exception {
    assertThat(ecs.status(path)).isBetween(400, 499);
  }

  @Test
  void instancesAreFoundByWhatTheyHave() {
    ecs.call("CreateCluster", "{'clusterName': 'fleet'}");
    String small = register("t2.small");
    register("g2.2xlarge");
    assertThat(
            ecs.call(
                    "ListContainerInstances",
                    "{'cluster': 'fleet', 'filter': 'attribute:ecs.instance-type =~ t2.*'}")
                .path("containerInstanceArns")
                .values())
        .extracting(JsonNode::asString)
        .containsExactly(small);
    ecs.call(
        "PutAttributes",
        "{'cluster': 'fleet', 'attributes': [{'name': 'stack', 'value': 'prod', 'targetId': '%s'}]}"
            .formatted(small));
    assertThat(
            ecs.call(
                    "ListAttributes",
                    "{'cluster': 'fleet', 'targetType': 'container-instance',"
                        + " 'attributeName': 'stack'}")
                .path("attributes")
                .toString())
        .isEqualTo(
            "[{\"name\":\"stack\",\"value\":\"prod\",\"targetType\":\"container-instance\","
                + "\"targetId\":\"%s\"}]".formatted(small));
    assertThat(ecs.error("DeleteCluster", "{'cluster': 'fleet'}"))
        .startsWith("400 ClusterContainsContainerInstancesException");
    ecs.call(
        "DeregisterContainerInstance",
        "{'cluster': 'fleet', 'containerInstance': '%s'}".formatted(small));
    assertThat(ecs.call("ListContainerInstances", "{'cluster': 'fleet'}").toString())
        .doesNotContain(small);
  }

  @Test
  void placementIsExplainedForEachInstance() {
    ecs.call("CreateCluster", "{'clusterName': 'fleet'}");
    register("t2.small");
    register("t2.micro");
    try (OrdinalClient client = OrdinalClient.connect(manager.storeAddresses());
        ClusterStore store = new ClusterStore(client)) {
      PlacementExplanation explanation =
          PlacementExplanation.of(
              store.current(), "fleet", store.current().usableDefinition("web"), List.of());
      assertThat(explanation.counts()).containsKey("AGENT");
      assertThat(explanation.counts().values().stream().mapToInt(Integer::intValue).sum())
          .isEqualTo(explanation.reasons().size());
    }
  }

  @Test
  void whatHasEndedIsForgottenInTime() {
    ecs.call("CreateCluster", "{'clusterName': 'past'}");
    for (String name : List.of("old", "again")) {
      ecs.call(
          "CreateService",
          "{'cluster': 'past', 'serviceName': '%s', 'taskDefinition': 'web', 'desiredCount': 0}"
              .formatted(name));
      ecs.call("DeleteService", "{'cluster': 'past', 'service': '%s'}".formatted(name));
    }
    String instance = register("past", "t2.small");
    String gone = register("past", "t2.micro");
    ecs.call(
        "DeregisterContainerInstance",
        "{'cluster': 'past', 'containerInstance': '%s'}".formatted(gone));
    ecs.call(
        "CreateService",
        "{'cluster': 'past', 'serviceName': 'again', 'taskDefinition': 'web', 'desiredCount': 0}");
    try (OrdinalClient client = OrdinalClient.connect(manager.storeAddresses());
        ClusterStore store = new ClusterStore(client)) {
      assertThat(store.current().service("past", "old")).isPresent();
      assertThat(store.forget(new Moment(1))).isZero();
      assertThat(store.forget(new Moment(Long.MAX_VALUE))).isGreaterThanOrEqualTo(2);
    }
    JsonNode services =
        ecs.call("DescribeServices", "{'cluster': 'past', 'services': ['old', 'again']}");
    assertThat(services.path("services").size()).isEqualTo(1);
    assertThat(services.path("failures").path(0).path("arn").asString()).endsWith("past/old");
    assertThat(
            ecs.call(
                    "DescribeContainerInstances",
                    "{'cluster': 'past', 'containerInstances': ['%s', '%s']}"
                        .formatted(gone, instance))
                .path("containerInstances")
                .values())
        .extracting(each -> each.path("containerInstanceArn").asString())
        .containsExactly(instance);
  }

  private static String register(String type) {
    return register("fleet", type);
  }

  private static String register(String cluster, String type) {
    return ecs.call(
            "RegisterContainerInstance",
            """
            {'cluster': '%s',
             'attributes': [{'name': 'ecs.instance-type', 'value': '%s'}],
             'totalResources': [
               {'name': 'CPU', 'type': 'INTEGER', 'integerValue': 1024},
               {'name': 'MEMORY', 'type': 'INTEGER', 'integerValue': 1000},
               {'name': 'PORTS', 'type': 'STRINGSET', 'stringSetValue': ['22']}]}
            """
                .formatted(cluster, type))
        .path("containerInstance")
        .path("containerInstanceArn")
        .asString();
  }
}
