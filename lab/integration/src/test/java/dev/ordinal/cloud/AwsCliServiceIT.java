package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.testing.AwsCli;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceScheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The life of a service, typed with the AWS CLI, while a scheduler keeps it running. */
@EnabledIf(
    value = "dev.ordinal.agent.testing.AwsCli#isHere",
    disabledReason = "skipped: no AWS CLI here; install Debian's package awscli")
@Tag("programs")
class AwsCliServiceIT {
  /** The time that tasks have otherwise is not what this is about. */
  private static final ServiceScheduler.Pace AT_ONCE =
      new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO);

  @TempDir private Path folder;
  private TestManager manager;
  private EcsClient ecs;
  private AwsCli cli;
  private ServiceScheduler scheduler;

  @BeforeEach
  void start() {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    cli = AwsCli.to(manager.port());
    ecs.call("CreateCluster", "{}");
    manager.addInstance("default", "t2.small", "us-east-1a");
    manager.addInstance("default", "t2.small", "us-east-1b");
    manager.addInstance("default", "t2.medium", "us-east-1c");
    manager.addInstance("default", "g2.2xlarge", "us-east-1c");
    scheduler = ServiceScheduler.start(manager.storeAddresses(), manager.realm(), AT_ONCE);
  }

  @AfterEach
  void stop() {
    scheduler.close();
    manager.close();
  }

  @Test
  void aServiceIsCreatedScaledDeployedAnewAndDeleted() throws Exception {
    register("first");
    type(
        "aws ecs create-service --service-name web --task-definition web --desired-count 2"
            + " --placement-constraints type=\"distinctInstance\""
            + " type=\"memberOf\",expression=\"attribute:ecs.instance-type matches t2.*\"");
    awaitStable(2);
    type("aws ecs wait services-stable --services web");
    assertThat(instances()).doesNotHaveDuplicates().hasSize(2);

    type("aws ecs update-service --service web --desired-count 3");
    awaitStable(3);
    assertThat(instances()).doesNotHaveDuplicates().hasSize(3);

    register("second");
    type("aws ecs update-service --service web --desired-count 1 --task-definition web");
    awaitStable(1);
    assertThat(tasks().getFirst().path("taskDefinitionArn").asString()).endsWith("web:2");

    type("aws ecs update-service --service web --desired-count 0");
    type("aws ecs delete-service --service web");
    await().until(() -> service().path("status").asString().equals("INACTIVE"));
    type("aws ecs wait services-inactive --services web");
  }

  private void register(String container) throws Exception {
    type(
        "aws ecs register-task-definition --family web --container-definitions"
            + " name=%s,image=any,cpu=100,memory=100".formatted(container));
  }

  private void type(String line) throws IOException, InterruptedException {
    AwsCli.Said said = cli.type(line);
    assertThat(said.code()).as(said.text()).isZero();
  }

  /** The CLI looks every 15 seconds; it is asked when it has to be content at once. */
  private void awaitStable(int count) {
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() ->
            service().path("runningCount").asInt() == count
                && service().path("deployments").size() == 1);
  }

  private JsonNode service() {
    return ecs.call("DescribeServices", "{'services': ['web']}").path("services").path(0);
  }

  private List<JsonNode> tasks() {
    JsonNode arns = ecs.call("ListTasks", "{'serviceName': 'web'}").path("taskArns");
    return ecs.call("DescribeTasks", "{'tasks': %s}".formatted(arns))
        .path("tasks")
        .valueStream()
        .toList();
  }

  private List<String> instances() {
    return tasks().stream().map(task -> task.path("containerInstanceArn").asString()).toList();
  }
}
