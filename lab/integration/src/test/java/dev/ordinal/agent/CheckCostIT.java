package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.local.Launcher;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceScheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures the processor time of a whole agent whose tasks are web servers with default checks. */
@Tag("speed")
class CheckCostIT {
  private static final int TASKS = 200;
  private static final Duration WINDOW = Duration.ofSeconds(60);

  @TempDir private Path folder;

  @Test
  void twoHundredCheckedTasksCostUnderThreePercentOfACore() throws Exception {
    Files.writeString(folder.resolve("index.html"), "hello\n");
    var atOnce = new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO);
    try (TestManager manager = TestManager.start(folder);
        ServiceScheduler scheduler =
            ServiceScheduler.start(manager.storeAddresses(), manager.realm(), atOnce)) {
      EcsClient ecs = new EcsClient(manager.port());
      ecs.call("CreateCluster", "{}");
      Process agent = startAgent(manager.port());
      try {
        createService(ecs);
        await().pollInterval(Duration.ofSeconds(1)).until(() -> healthy(scheduler) == TASKS);
        double first = percentOfCore(agent);
        double second = percentOfCore(agent);
        System.out.printf(
            "%d checked tasks: %.2f %% of a core in the first minute, %.2f %% in the second%n",
            TASKS, first, second);

        assertThat(healthy(scheduler)).isEqualTo(TASKS);
        assertThat(second).isLessThan(3);
      } finally {
        agent.descendants().forEach(ProcessHandle::destroyForcibly);
        agent.destroyForcibly().waitFor();
      }
    }
  }

  private Process startAgent(int managerPort) throws Exception {
    List<String> command =
        new ArrayList<>(
            Launcher.ofThisJvm(AgentMain.class.getName(), List.of("-XX:+UseSerialGC", "-Xmx256m"))
                .words());
    command.addAll(
        List.of(
            "--manager=http://127.0.0.1:" + managerPort,
            "--data=" + folder.resolve("agent"),
            "--processes",
            "--cpu=1024",
            "--memory=1024"));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("agent.log").toFile())
        .start();
  }

  private void createService(EcsClient ecs) {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'site', 'containerDefinitions': [
          {'name': 'web', 'image': 'any', 'memory': 4, 'portMappings': [{'containerPort': 80}],
           'command': ['sh', '-c', 'exec busybox httpd -f -p 127.0.0.1:$PORT_80 -h %s']}]}
        """
            .formatted(folder));
    ecs.call(
        "CreateService",
        """
        {'serviceName': 'site', 'taskDefinition': 'site', 'desiredCount': %d, 'loadBalancers': [
          {'targetGroupArn': 'web', 'containerName': 'web', 'containerPort': 80}]}
        """
            .formatted(TASKS));
  }

  private static long healthy(ServiceScheduler scheduler) {
    return scheduler.latest().liveTasks("default", "service:site").stream()
        .filter(task -> task.progress().healthStatus() == HealthStatus.HEALTHY)
        .count();
  }

  private static double percentOfCore(Process agent) throws InterruptedException {
    Duration before = agent.info().totalCpuDuration().orElseThrow();
    assertThat(agent.waitFor(WINDOW)).as("the agent has ended").isFalse();
    Duration used = agent.info().totalCpuDuration().orElseThrow().minus(before);
    return 100.0 * used.toMillis() / WINDOW.toMillis();
  }
}
