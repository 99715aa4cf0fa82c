package dev.ordinal.manager.roles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.testing.OneInstance;
import dev.ordinal.agent.testing.TestEngine;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An unchanged boto3 in a container, which has nothing but its role. */
@Tag("docker")
class DockerRolesIT {
  /** It keeps one client until its first token has expired. */
  private static final String PROGRAM =
      """
      import base64, json, os, time, boto3, botocore.exceptions

      def expiry():
          claims = open(os.environ["AWS_WEB_IDENTITY_TOKEN_FILE"]).read().split(".")[1]
          return json.loads(base64.urlsafe_b64decode(claims + "=="))["exp"]

      for service in ("ECS", "STS"):
          assert os.environ["AWS_ENDPOINT_URL_" + service].startswith("http://127.0.0.1:")
      first = expiry()
      ecs = boto3.client("ecs")
      print(boto3.client("sts").get_caller_identity()["Arn"])
      print("before", len(ecs.list_tasks()["taskArns"]))
      for _ in range(600):
          if time.time() > first + 1 and expiry() > time.time() + 8:
              break
          time.sleep(0.5)
      print("after", len(ecs.list_tasks()["taskArns"]), time.time() > first)
      try:
          ecs.stop_task(task=os.environ["AWS_ROLE_SESSION_NAME"])
      except botocore.exceptions.ClientError as refusal:
          print(refusal.response["Error"]["Code"])
      try:
          open(os.environ["AWS_WEB_IDENTITY_TOKEN_FILE"], "w")
      except OSError:
          print("read-only")
      """;

  @TempDir private Path folder;
  @AutoClose private final TestEngine engine = new TestEngine();

  @Test
  void boto3CallsTheManagerBeyondATokensLifetimeAndIsRefusedWhatItsRoleLacks() throws Exception {
    String python = System.getenv("PROGRAMS_ENV");
    assumeTrue(
        python != null || "required".equals(System.getenv("ORDINAL_PROGRAMS")),
        "skipped: needs boto3 in PROGRAMS_ENV");
    try (RoleCluster cluster = new RoleCluster(folder, engine.runtime(ImagePull.NEVER, folder))) {

      cluster.setLifetime(Duration.ofSeconds(30));
      // The image has no Python, so the container borrows that of this machine.
      String task =
          cluster.run(
              """
              {'family': '%s', 'taskRoleArn': 'app', 'networkMode': 'host',
               'volumes': [{'name': 'python', 'host': {'sourcePath': '%s'}},
                 {'name': 'lib', 'host': {'sourcePath': '/lib'}}],
               'containerDefinitions': [{'name': 'c', 'image': '%s', 'memory': 512, 'user': '1234',
                 'command': ['sleep', '1200'],
                 'environment': [{'name': 'AWS_EC2_METADATA_DISABLED', 'value': 'true'}],
                 'mountPoints': [
                   {'sourceVolume': 'python', 'containerPath': '/python', 'readOnly': true},
                   {'sourceVolume': 'lib', 'containerPath': '/lib', 'readOnly': true}]}]}
              """
                  .formatted(engine.name(), python, TestEngine.IMAGE));

      OneInstance.Result result =
          cluster.exec(RoleCluster.key("admin"), task, PROGRAM, "/python/bin/python", "-");

      assertThat(result.output().lines())
          .as(result.errors())
          .containsExactly(
              "arn:aws:sts::000000000000:assumed-role/app/" + task,
              "before 1",
              "after 1 True",
              "AccessDeniedException",
              "read-only");
      await()
          .untilAsserted(() ->
              assertThat(cluster.changesOf("task-role#app"))
                  .containsExactly("REFUSAL task-role#app/" + task + " StopTask"));
    }
  }
}
