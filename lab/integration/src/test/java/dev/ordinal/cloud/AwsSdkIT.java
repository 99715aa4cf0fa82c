package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.manager.testing.TestManager;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.ecs.EcsClient;
import software.amazon.awssdk.services.ecs.model.ClusterNotFoundException;
import software.amazon.awssdk.services.ecs.model.Compatibility;
import software.amazon.awssdk.services.ecs.model.ContainerDefinition;
import software.amazon.awssdk.services.ecs.model.InvalidParameterException;
import software.amazon.awssdk.services.ecs.model.Task;

/** The AWS SDK for Java, as it is. */
class AwsSdkIT {
  @TempDir private Path folder;

  private TestManager manager;
  private EcsClient ecs;

  @BeforeEach
  void start() {
    manager = TestManager.start(folder);
    ecs = client("key", "secret");
    ecs.createCluster(request -> request.clusterName("default"));
    manager.addInstance("default", "t2.micro", "us-east-1a");
  }

  private EcsClient client(String key, String secret) {
    return EcsClient.builder()
        .endpointOverride(URI.create("http://127.0.0.1:" + manager.port()))
        .region(Region.US_EAST_1)
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create(key, secret)))
        .httpClient(UrlConnectionHttpClient.create())
        .build();
  }

  @AfterEach
  void stop() {
    ecs.close();
    manager.close();
  }

  @Test
  void aTaskLivesFromItsDefinitionToItsEnd() {
    ecs.registerTaskDefinition(request ->
        request
            .family("app")
            .requiresCompatibilities(Compatibility.EC2)
            .containerDefinitions(
                ContainerDefinition.builder()
                    .name("app")
                    .image("any")
                    .cpu(100)
                    .memory(100)
                    .build()));
    Task started =
        ecs.runTask(request -> request.taskDefinition("app").count(1)).tasks().getFirst();
    ecs.waiter().waitUntilTasksRunning(request -> request.tasks(started.taskArn()));
    Task running =
        ecs.describeTasks(request -> request.tasks(started.taskArn())).tasks().getFirst();
    assertThat(running.lastStatus()).isEqualTo("RUNNING");
    assertThat(running.startedAt()).isAfterOrEqualTo(running.createdAt());

    ecs.stopTask(request -> request.task(started.taskArn()).reason("done"));
    ecs.waiter().waitUntilTasksStopped(request -> request.tasks(started.taskArn()));
    Task stopped =
        ecs.describeTasks(request -> request.tasks(started.taskArn())).tasks().getFirst();
    assertThat(stopped.stoppedReason()).isEqualTo("done");
    assertThat(stopped.containers().getFirst().exitCode()).isEqualTo(137);
  }

  @Test
  void aFargateTaskWaitsForRoom() {
    ecs.createCluster(request -> request.clusterName("empty"));
    ecs.registerTaskDefinition(request ->
        request
            .family("app")
            .containerDefinitions(
                ContainerDefinition.builder().name("app").image("any").memory(100).build()));
    Task waiting =
        ecs.runTask(request -> request.cluster("empty").taskDefinition("app").launchType("FARGATE"))
            .tasks()
            .getFirst();
    assertThat(waiting.lastStatus()).isEqualTo("PROVISIONING");
    assertThat(waiting.containerInstanceArn()).isNull();

    manager.addInstance("empty", "t2.micro", "us-east-1a");
    Task running =
        await()
            .until(
                () ->
                    ecs.describeTasks(request -> request.cluster("empty").tasks(waiting.taskArn()))
                        .tasks()
                        .getFirst(),
                task -> task.lastStatus().equals("RUNNING"));
    assertThat(running.createdAt()).isEqualTo(waiting.createdAt());
  }

  @Test
  void errorsHaveTheirTypes() {
    assertThatThrownBy(() -> ecs.deleteCluster(request -> request.cluster("none")))
        .isInstanceOf(ClusterNotFoundException.class)
        .hasMessageContaining("Cluster not found.");
    assertThatThrownBy(() -> ecs.stopTask(request -> request.task("none")))
        .isInstanceOf(InvalidParameterException.class);
  }
}
