package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.batch.BatchScheduler;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.terminal.Screen;
import dev.ordinal.testbed.Http;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharingVerbsIT {
  private TestManager manager;

  @BeforeEach
  void start(@TempDir Path folder) {
    manager = TestManager.start(folder);
    EcsClient ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{'clusterName': 'default'}");
    manager.addInstance("default", "m5.large", "a");
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': 'part', 'containerDefinitions':"
            + " [{'name': 'c', 'image': 'c', 'cpu': 250, 'memory': 10}]}");
    ecs.call(
        "RunTask", "{'taskDefinition': 'part', 'tags': [{'key': 'ordinal:share', 'value': 'a'}]}");
    await()
        .until(() ->
            ecs.call("DescribeClusters", "{}").at("/clusters/0/runningTasksCount").asInt() == 1);
  }

  @AfterEach
  void close() {
    manager.close();
  }

  private String run(int code, String command) {
    String where =
        command.equals("shares")
            ? " --manager http://127.0.0.1:" + manager.port()
            : " --addresses " + manager.storeAddresses().getFirst();
    StringWriter text = new StringWriter();
    PrintWriter both = new PrintWriter(text);
    int actual =
        ClusterMain.line().setOut(both).setErr(both).execute((command + where).split(" ", -1));
    assertThat(actual).as(text.toString()).isEqualTo(code);
    return text.toString().replaceAll(" +", " ");
  }

  @Test
  void sharesShowsWhatTheOtherVerbsHaveSet() {
    assertThat(run(0, "quota a --guarantee cpu=100,gpu=0.5 --ceiling cpu=500,memory=5"))
        .contains(
            "used 250 CPU units, 10 MiB",
            "exceed the cluster by 0.5 GPUs",
            "above its ceiling",
            "preemption on");
    assertThat(run(0, "quota a --ceiling memory=none")).contains("ceiling 500 CPU units;");
    assertThat(run(0, "preemption on")).contains("is on");
    assertThat(run(0, "pause mine")).contains("No scheduler of this name");
    assertThat(run(0, "shares"))
        .contains(
            "a 1 cpu 100 500 250 150",
            "a 1 gpu 0.5 - 0 0",
            "Preemption is on",
            "mine is paused",
            "Capacity of the cluster: ",
            "exceed the cluster by 0.5 GPUs");
    assertThat(run(0, "resume mien")).contains("was not paused", "Paused: mine.");
    assertThat(run(0, "resume mine")).contains("is resumed");
    assertThat(run(0, "quota a --remove")).contains("removed the quota");
    assertThat(run(0, "quota a --remove")).contains("nothing was removed");
    assertThat(run(0, "shares"))
        .contains("a 1 cpu 0 - 250 250")
        .doesNotContain("paused", "Capacity", "reserved");
  }

  @Test
  void aWrongPauseNamesTheRunningSchedulers() {
    try (BatchScheduler _ = BatchScheduler.start(manager.storeAddresses(), manager.realm())) {
      await().untilAsserted(() -> assertThat(run(0, "pause job")).contains("Running: jobs."));
    }
  }

  @Test
  void sharesListsOnlyTheFirstReservationsOnATerminal() {
    EcsClient ecs = new EcsClient(manager.port());
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': 'tiny', 'containerDefinitions': [{'name': 'c', 'image': 'c', 'memory': 10}]}");
    for (int i = 0; i < 21; i++) {
      ecs.call(
          "CreateService",
          "{'serviceName': 'd%d', 'taskDefinition': 'tiny', 'schedulingStrategy': 'DAEMON'}"
              .formatted(i));
    }
    manager.addInstance("default", "m5.large", "b");
    assertThat(run(0, "shares")).contains("service:d9 ").doesNotContain("first 20");
    assertThat(Screen.runForCaller(200, () -> run(0, "shares")))
        .contains(
            "reserved for purpose amount since", "service:d0 replacement 10 MiB", "first 20 of 21");
  }

  @Test
  void wrongArgumentsChangeNothing() {
    assertThat(run(2, "quota a --ceiling disk=1")).contains("cpu, memory or gpu");
    assertThat(run(2, "quota a --ceiling cpu=0.5")).contains("not '0.5'");
    assertThat(run(2, "quota a --ceiling cpu=1 --guarantee cpu=2")).contains("not 2 CPU units");
    assertThat(run(2, "quota a --remove --ceiling cpu=1")).contains("excludes");
    assertThat(run(2, "preemption maybe")).contains("on or off");
    assertThat(run(1, "pause mine --cluster other")).contains("no cluster 'other'");
    assertThat(run(2, "quota a --ceiling memory=4h")).contains("MiB", "not '4h'");
    assertThat(run(0, "quota a")).contains("no quota");
  }

  @Test
  void concurrentRepairsCorrectACounterOnce() {
    try (ClusterStore store = ClusterStore.connect(manager.storeAddresses(), "test")) {
      store.update(draft -> draft.count("default", ClusterCounter.RUNNING, -1));
      assertThat(run(1, "audit"))
          .contains("ecs/counts/default/running is 0, and should be 1", "--repair");
      List<CompletableFuture<String>> repairs =
          Stream.generate(() ->
                  CompletableFuture.supplyAsync(
                      () -> run(0, "audit --repair"), Thread::startVirtualThread))
              .limit(3)
              .toList();
      assertThat(
              repairs.stream()
                  .map(CompletableFuture::join)
                  .filter(text -> text.contains("corrected")))
          .hasSize(1);
      assertThat(run(0, "audit")).contains("0 problems");
    }
  }

  @Test
  void aDryRunNamesVictimsAndCeilingsAndStopsNothing() {
    assertThat(run(0, "dry-run part --count 2")).contains("2 of 2 tasks would start, and 0 tasks");
    assertThat(run(0, "dry-run part --count 100"))
        .contains("and 0 tasks", "cannot make more room", "equal or higher precedence");
    assertThat(run(0, "dry-run part --count 100 --precedence service"))
        .contains("and 1 task would be preempted", "family:part a 200", "Preemption is off");
    run(0, "quota a --ceiling cpu=500");
    assertThat(run(0, "dry-run part --count 2 --share a"))
        .contains("1 of 2 tasks", "ceiling of 500");
    assertThat(run(0, "dry-run part --count 2 --share a --gang")).contains("0 of 2 tasks");
    assertThat(run(0, "shares")).contains("a 1 cpu").doesNotContain("preempted");
  }

  @Test
  void metricsShowQuotasAndPauses() {
    run(0, "quota a --guarantee gpu=0.5 --ceiling cpu=500");
    run(0, "pause mine");
    run(0, "shares"); // The manager has seen both changes now.
    assertThat(Http.get("http://127.0.0.1:" + manager.port() + "/metrics").replace("\"", ""))
        .contains(
            "ordinal_share_used{cluster=default,resource=cpu,share=a} 250",
                "ordinal_share_guarantee{cluster=default,resource=gpu,share=a} 0.5",
            "ordinal_share_ceiling{cluster=default,resource=cpu,share=a} 500",
                "ordinal_scheduler_paused{cluster=default,scheduler=mine} 1");
  }
}
