package dev.ordinal.ecscli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.testbed.Ordinal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The commands of talks about Amazon ECS, as their slides have them. */
class SeedWalkIT {
  /** The time that tasks have otherwise is not what this is about. */
  private static final ServiceScheduler.Pace AT_ONCE =
      new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO);

  @TempDir private Path folder;

  private TestManager manager;
  private ServiceScheduler scheduler;
  private Path compose;

  @BeforeEach
  void start() throws IOException {
    manager = TestManager.start(folder.resolve("store"));
    scheduler = ServiceScheduler.start(manager.storeAddresses(), manager.realm(), AT_ONCE);
    compose = Files.createDirectory(folder.resolve("nginx")).resolve("docker-compose.yml");
    compose("mem_limit: 64m");
  }

  @AfterEach
  void stop() {
    scheduler.close();
    manager.close();
  }

  private void compose(String keys) throws IOException {
    Files.writeString(
        compose,
        """
        version: '2'
        services:
          nginx:
            image: nginx
            ports: ["80"]
            %s
        """
            .formatted(keys));
  }

  /** Exit code, output and errors of a command line without quotes. */
  private String run(String line) {
    return run(Stream.of(line.split(" ", -1)));
  }

  private String run(Stream<String> words) {
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    CommandLine command =
        EcsCliMain.commandLine(folder.resolve("home"), () -> Ordinal.command("ecs-cli").command());
    int code = command.setOut(out).setErr(out).execute(words.toArray(String[]::new));
    return code + "\n" + output;
  }

  private String project(String line) {
    return run(
        Stream.concat(
            Stream.of("compose", "--file", compose.toString()), Stream.of(line.split(" ", -1))));
  }

  private static long count(String text, String part) {
    return text.lines().filter(line -> line.contains(part)).count();
  }

  @Test
  void aClusterItsServiceAndItsTasksLiveAsTheSlidesShow() throws IOException {
    String endpoint = " --endpoint-url http://127.0.0.1:" + manager.port();
    assertThat(run("configure --cluster myCluster --region eu-west-1" + endpoint))
        .isEqualTo("0\nSaved ECS CLI configuration for cluster (myCluster)\n");
    assertThat(run("scale --size 4 --capability-iam")).startsWith("2\n").contains("'up'");
    assertThat(run("up --keypair myKey --capability-iam -size 2")).startsWith("0\n");

    assertThat(project("service up"))
        .startsWith("0\n")
        .contains("TaskDefinition=nginx:1", "stable state");
    assertThat(project("service scale 8")).startsWith("0\n").contains("runningCount=8");
    assertThat(count(project("service ps"), "RUNNING")).isEqualTo(8);
    assertThat(run("down myCluster")).startsWith("1\n").contains("has services", "/nginx");
    assertThat(project("service stop")).startsWith("0\n").contains("runningCount=0");
    assertThat(project("service delete")).startsWith("0\n").contains("Deleted");

    assertThat(run("scale --size 3 --capability-iam")).startsWith("0\n");
    assertThat(project("up")).startsWith("0\n").contains("Started container...", "nginx:1");
    assertThat(project("scale 2")).startsWith("0\n");
    compose("mem_limit: 32m");
    assertThat(project("up")).startsWith("0\n").contains("Stopped container...", "nginx:2");
    assertThat(run("ps").lines().filter(line -> line.contains("RUNNING")))
        .hasSize(2)
        .allMatch(
            line -> line.matches("[-0-9a-f]{36}/nginx +RUNNING +127.0.0.1:\\d+->80/tcp +nginx:2"));
    assertThat(project("stop")).startsWith("0\n");
    assertThat(count(project("ps"), "RUNNING")).isZero();

    assertThat(run("scale --size 1")).startsWith("0\n");
    assertThat(run("down --force")).isEqualTo("0\nDeleted cluster cluster=myCluster\n");
    assertThat(new FleetFolder(folder.resolve("home/myCluster")).isRun()).isFalse();
  }

  @Test
  void aClusterWithRealMachinesGetsNoStandIns() throws IOException {
    String endpoint = "http://127.0.0.1:" + manager.port();
    EcsClient ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    ecs.call("RegisterContainerInstance", "{'totalResources': []}");
    String target = " --cluster default --endpoint-url " + endpoint;

    assertThat(run("up --size 1" + target)).startsWith("1\n").contains("has real machines");
    assertThat(folder.resolve("home/default")).doesNotExist();
    new FleetFolder(folder.resolve("home/default"))
        .want(new FleetFolder.Wanted("default", endpoint, 1, "t2.micro"));
    assertThat(run("scale --size 2" + target)).startsWith("1\n").contains("has real machines");
    assertThat(ecs.call("ListContainerInstances", "{}").path("containerInstanceArns")).hasSize(1);
  }

  @Test
  void norDoesOneWhoseServicesWaitForMachines() {
    new EcsClient(manager.port()).call("CreateCluster", "{}");
    run("configure --cluster default --endpoint-url http://127.0.0.1:" + manager.port());
    assertThat(project("service create")).startsWith("0\n");

    assertThat(run("up")).startsWith("1\n").contains("waiting for real machines");
  }

  @Test
  void theOtherLinesOfTheSlidesAreUnderstood() {
    CommandLine command = EcsCliMain.commandLine(folder, List::of);
    for (String line :
        List.of(
            "configure --cluster WebCluster --region ap-southeast-1",
            "up --keypair admin --capability-iam --size 3 --instance-type t2 micro",
            "up --keypair admin --capability-iam --size 3 --instance-type t2.micro",
            "compose service up")) {
      assertThat(command.parseArgs(line.split(" ")).errors()).as(line).isEmpty();
    }
  }
}
