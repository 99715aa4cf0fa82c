package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.testing.AwsCli;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What people typed on the stages of 2016 and 2017, with the AWS CLI of today. */
@EnabledIf(
    value = "dev.ordinal.agent.testing.AwsCli#isHere",
    disabledReason = "skipped: no AWS CLI here; install Debian's package awscli")
@Tag("programs")
class AwsCliIT {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();
  private static final String FIND =
      "aws ecs list-container-instances --cluster ecs-demo --filter ";
  private static final String RUN = "aws ecs run-task --cluster ecs-demo --task-definition myapp ";

  @TempDir private static Path folder;
  private static TestManager manager;
  private static EcsClient ecs;
  private static AwsCli cli;

  @BeforeAll
  static void start() {
    manager = TestManager.start(folder);
    cli = AwsCli.to(manager.port());
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{'clusterName': 'ecs-demo'}");
    manager.addInstance("ecs-demo", "t2.small", "us-east-1a");
    manager.addInstance("ecs-demo", "t2.medium", "us-east-1b");
    manager.addInstance("ecs-demo", "t2.small", "us-east-1d");
    manager.addInstance("ecs-demo", "g2.2xlarge", "us-east-1c");
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'myapp', 'containerDefinitions': [
          {'name': 'app', 'image': 'app', 'cpu': 10, 'memory': 10}]}
        """);
  }

  @AfterAll
  static void stop() {
    manager.close();
  }

  private static JsonNode answer(String line) throws IOException, InterruptedException {
    AwsCli.Said said = cli.type(line);
    assertThat(said.code()).as(said.text()).isZero();
    return MAPPER.readTree(said.text());
  }

  /** The zones of the instances of which an answer speaks, by letter and in order. */
  private static String zones(List<String> instances) {
    String all = MAPPER.writeValueAsString(instances);
    return ecs.call(
            "DescribeContainerInstances",
            "{'cluster': 'ecs-demo', 'containerInstances': %s}".formatted(all))
        .path("containerInstances")
        .valueStream()
        .flatMap(instance -> instance.path("attributes").valueStream())
        .filter(attribute -> attribute.path("name").asString().equals("ecs.availability-zone"))
        .map(attribute -> attribute.path("value").asString())
        .map(zone -> zone.substring(zone.length() - 1))
        .sorted()
        .collect(Collectors.joining());
  }

  private static String found(String filter) throws IOException, InterruptedException {
    return zones(
        answer(FIND + '"' + filter + '"')
            .path("containerInstanceArns")
            .valueStream()
            .map(JsonNode::asString)
            .toList());
  }

  private static String placed(String options) throws IOException, InterruptedException {
    JsonNode answer = answer(RUN + options);
    assertThat(answer.path("failures")).isEmpty();
    return answer
        .path("tasks")
        .valueStream()
        .map(task -> zones(List.of(task.path("containerInstanceArn").asString())))
        .sorted()
        .collect(Collectors.joining());
  }

  @Test
  void clustersAreListedAndDescribed() throws Exception {
    assertThat(answer("aws ecs list-clusters").path("clusterArns").path(0).asString())
        .endsWith("cluster/ecs-demo");
    assertThat(
            answer("aws ecs describe-clusters --cluster ecs-demo")
                .path("clusters")
                .path(0)
                .path("registeredContainerInstancesCount")
                .asInt())
        .isEqualTo(4);
    assertThat(
            answer("aws ecs list-container-instances --cluster ecs-demo")
                .path("containerInstanceArns"))
        .hasSize(4);
  }

  @Test
  void instancesAreFilteredByExpressionsThatGoOverTwoLines() throws Exception {
    assertThat(found("attribute:ecs.instance-type matches t2.*")).isEqualTo("abd");
    assertThat(
            found(
                "attributes:ecs.instance-type matches t2.* and\n"
                    + "attribute:ecs.availability-zone == us-east-1a"))
        .isEqualTo("a");
    assertThat(
            found(
                "(attribute:ecs.instance-type in [t2.small, t2.medium]\n"
                    + "or attribute:ecs.instance-type matches g2.*)"
                    + " and attribute:ecs.availability-zone != us-east-1d"))
        .isEqualTo("abc");
  }

  @Test
  void tasksGoWhereConstraintsLetThem() throws Exception {
    assertThat(
            placed(
                "--count 5 --placement-constraints"
                    + " type=\"memberOf\",expression=\"attribute:ecs.instance-type =="
                    + " g2.2xlarge\""))
        .isEqualTo("ccccc");
    assertThat(
            placed(
                "--count 5 --placement-constraints type=\"memberOf\",expression=\""
                    + "(attribute:ecs.instance-type == t2.small or attribute:ecs.instance-type =="
                    + " t2.medium) and attribute:ecs.availability-zone != us-east-1d\""))
        .hasSize(5)
        .doesNotContain("c", "d");
  }

  @Test
  void tasksAreSpreadOverZonesAndPacked() throws Exception {
    assertThat(
            placed(
                "--count 8 --group spread --placement-strategy"
                    + " type=\"spread\",field=\"attribute:ecs.availability-zone\""))
        .isEqualTo("aabbccdd");
    assertThat(
            placed(
                "--count 8 --group packed --placement-strategy"
                    + " type=\"spread\",field=\"attribute:ecs.availability-zone\""
                    + " type=\"binpack\",field=\"memory\""))
        .isEqualTo("aabbccdd");
  }

  @Test
  void aServiceIsCreatedWithItsConstraints() throws Exception {
    JsonNode service =
        answer(
                "aws ecs create-service --service-name myapp-gpu --cluster ecs-demo"
                    + " --task-definition myapp --desired-count 3 --placement-constraints"
                    + " type=\"memberOf\",expression=\"attribute:ecs.instance-type =~ g2.*\""
                    + " type=\"distinctInstance\"")
            .path("service");
    assertThat(service.path("desiredCount").asInt()).isEqualTo(3);
    assertThat(service.path("placementConstraints")).hasSize(2);
  }

  @Test
  void anErrorHasItsNameAndItsWords() throws Exception {
    AwsCli.Said said = cli.type("aws ecs delete-cluster --cluster nowhere");
    assertThat(said.code()).isNotZero();
    assertThat(said.text())
        .contains(
            "An error occurred (ClusterNotFoundException) when calling the DeleteCluster"
                + " operation: Cluster not found.");
  }
}
