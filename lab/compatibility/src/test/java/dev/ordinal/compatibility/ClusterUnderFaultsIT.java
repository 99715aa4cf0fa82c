package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.cluster.ProcessCluster;
import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.chaos.fault.FaultScene;
import dev.ordinal.chaos.fault.Faults;
import dev.ordinal.chaos.fault.Harm;
import dev.ordinal.chaos.load.Load;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.Ports;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.testbed.ChildProcesses;
import dev.ordinal.testbed.Http;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Managers, agents and schedulers keep working during each lasting fault of their store. */
@Tag("chaos")
@Tag("long")
@Tag("heavy")
class ClusterUnderFaultsIT {
  private static final ConditionFactory WAIT =
      await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(250)).ignoreExceptions();

  private final long seed = Long.getLong("ordinal.seed", 1);
  private final List<URI> managers =
      Ports.free(2).stream().map(port -> URI.create("http://127.0.0.1:" + port)).toList();

  @AutoClose private final Http http = new Http();
  private final ManagerClient ecs = new ManagerClient(http.client(), managers);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private int tasks;

  @Test
  void aServiceGrowsAndJobsRunWhileNoTaskIsLost() throws Exception {
    Launcher faulty = new Launcher(Ordinal.launcher().command(List.of("faulty")), List.of());
    try (ProcessCluster store = ProcessCluster.start(faulty, 3, folder.resolve("store"));
        OrdinalClient operator = OrdinalClient.connect(store.addresses());
        Load load = Load.start(store.addresses(), 1, seed);
        ChildProcesses programs = new ChildProcesses(folder)) {
      String addresses = "--addresses=" + String.join(",", store.addresses());
      List<Process> started = start(programs, addresses);
      createService();
      FaultScene scene = new FaultScene(store, operator, load, new Random(seed));
      for (Fault fault : Faults.ofProcesses().all().stream().filter(Fault::lasts).toList()) {
        scene.awaitHealthy();
        Harm harm = fault.strike().on(scene);
        System.out.printf("%s: %s%n", fault, harm.what());
        try {
          growService(fault);
          runJob(fault.name(), addresses);
        } finally {
          boolean _ = harm.mending().mend();
        }
        assertThat(started).as("after %s; see %s", fault, folder).allMatch(Process::isAlive);
        assertThat(stoppedTasks()).as("tasks lost to %s; see %s", fault, folder).isZero();
      }
    }
  }

  private List<Process> start(ChildProcesses programs, String addresses) throws IOException {
    List<Process> started = new ArrayList<>();
    started.add(programs.start("services", Ordinal.command("scheduler", addresses)));
    started.add(programs.start("jobs", Ordinal.command("batch", "run", addresses)));
    for (URI manager : managers) {
      ProcessBuilder command =
          Ordinal.command("manager", addresses, "--listen=" + manager.getAuthority());
      started.add(programs.start("manager-" + manager.getPort(), command));
    }
    var _ = WAIT.until(() -> ecs.call("CreateCluster", Map.of()), answer -> answer.has("cluster"));
    for (List<URI> order : List.of(managers, managers.reversed())) {
      String name = "agent-" + order.getFirst().getPort();
      String both = "--manager=%s,%s".formatted(order.getFirst(), order.getLast());
      started.add(
          programs.start(
              name,
              Ordinal.command("agent", "--processes", both, "--data=" + folder.resolve(name))));
    }
    return started;
  }

  private void createService() throws InterruptedException {
    Map<String, Object> container =
        Map.of("name", "c", "image", "none", "memory", 16, "command", List.of("sleep", "3600"));
    var _ =
        ecs.call(
            "RegisterTaskDefinition",
            Map.of("family", "web", "containerDefinitions", List.of(container)));
    var _ =
        ecs.call(
            "CreateService",
            Map.of("serviceName", "web", "taskDefinition", "web", "desiredCount", ++tasks));
    awaitService("before the first fault");
  }

  private void growService(Fault fault) {
    Map<String, Object> update = Map.of("service", "web", "desiredCount", ++tasks);
    var _ = WAIT.until(() -> ecs.call("UpdateService", update), answer -> answer.has("service"));
    awaitService("during " + fault);
  }

  /** Each manager answers from its own mirror. */
  private void awaitService(String when) {
    for (URI address : managers) {
      ManagerClient manager = new ManagerClient(http.client(), List.of(address));
      WAIT.alias("%d tasks at %s %s; see %s".formatted(tasks, address, when, folder))
          .until(() ->
              manager
                      .call("DescribeServices", Map.of("services", List.of("web")))
                      .at("/services/0/runningCount")
                      .asInt()
                  == tasks);
    }
  }

  private int stoppedTasks() throws InterruptedException {
    return ecs.call("ListTasks", Map.of("family", "web", "desiredStatus", "STOPPED"))
        .path("taskArns")
        .size();
  }

  private static void runJob(String name, String addresses) throws Exception {
    Program.run(
        0,
        Ordinal.command(
            "batch", "submit", name, addresses, "--image=none", "--memory=16", "--", "true"));
    Program.run(0, Ordinal.command("batch", "wait", name, addresses, "--timeout=2m"));
  }
}
