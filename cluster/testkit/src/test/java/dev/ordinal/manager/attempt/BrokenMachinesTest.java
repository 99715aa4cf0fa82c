package dev.ordinal.manager.attempt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Quarantine;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobProgress;
import dev.ordinal.testkit.JobProgress.Status;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.SimulatedJobs;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Machines and GPUs that start no tasks cost the queue nothing. Each instance takes two tasks. */
@OrdinalTest
class BrokenMachinesTest {
  private static final Duration LONG = Duration.ofHours(5);

  private SimulatedCluster cluster;
  private SimulatedJobs jobs;
  private SimulatedInstance healthy;
  private SimulatedInstance broken;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    jobs = cluster.jobs();
    cluster.define("work", 512, 10);
    cluster.call(
        "RegisterTaskDefinition",
        """
        {"family": "train", "containerDefinitions": [{"name": "c", "image": "any", "memory": 10,
          "resourceRequirements": [{"type": "GPU", "value": "1"}]}]}
        """);
    healthy = cluster.addInstance(InstanceSpec.of(1_024, 1_000));
    broken = cluster.addInstance(InstanceSpec.of(1_024, 1_000).withGpus(2));
  }

  private List<String> submit(String definition, int count) {
    List<String> names = IntStream.range(0, count).mapToObj(number -> definition + number).toList();
    names.forEach(name -> jobs.submit(name, JobSpec.of(definition, 1)));
    return names;
  }

  private void awaitSuccess(List<String> names) {
    cluster.advanceUntil(() ->
        names.stream()
            .map(jobs::progress)
            .allMatch(job -> job.waiting() + job.started() == 0 || job.status() == Status.FAILED));
    assertThat(names)
        .allSatisfy(name ->
            assertThat(jobs.progress(name))
                .isEqualTo(new JobProgress(Status.SUCCEEDED, 0, 0, 1, 0)));
  }

  private List<Quarantine> quarantines(SimulatedInstance instance) {
    return cluster.catalog().instance(cluster.name(), instance.id()).orElseThrow().quarantines();
  }

  private boolean isOutOfUse() {
    return quarantines(broken).stream()
        .anyMatch(each -> each.phase() == Quarantine.Phase.OUT_OF_USE);
  }

  private long failedStarts() {
    return cluster.tasks().stream()
        .filter(task -> task.progress().stopCode() == Task.StopCode.TASK_FAILED_TO_START)
        .count();
  }

  @ParameterizedTest
  @ValueSource(strings = {"fails", "hangs", "is full", "pulls nothing"})
  void jobsWithoutRetriesOutliveAnInstanceThatStartsNothing(String defect) {
    switch (defect) {
      case "fails" -> broken.failStarts(LONG);
      case "hangs" -> broken.hangStarts(LONG);
      case "is full" -> broken.fillDisk(LONG);
      default -> broken.failPulls(LONG);
    }
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(20)));

    awaitSuccess(submit("work", 8));
  }

  @Test
  void aBrokenGpuIsTakenOutAndTheRestOfItsInstanceWorks() {
    broken.breakGpu("1", LONG);
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(20)));
    List<String> names = submit("train", 6);

    cluster.advanceUntil(this::isOutOfUse);

    assertThat(quarantines(broken)).extracting(Quarantine::gpu).containsExactly("1");
    awaitSuccess(names);
  }

  @Test
  void anInstanceIsTriedWithOneTaskAfterGrowingTimesUntilOneStarts() {
    cluster.batchScheduler();
    broken.failStarts(Duration.ofMinutes(3));
    submit("work", 12);
    cluster.advanceUntil(this::isOutOfUse);
    cluster.advance(Duration.ofSeconds(5));
    long before = failedStarts();

    cluster.advance(Duration.ofSeconds(20));
    assertThat(failedStarts()).isEqualTo(before);
    cluster.advance(Duration.ofSeconds(50));
    assertThat(failedStarts()).as("the first trial").isEqualTo(before + 1);
    cluster.advance(Duration.ofSeconds(100));
    assertThat(failedStarts()).as("the second, a minute later").isEqualTo(before + 2);

    cluster.advanceUntil(() -> quarantines(broken).isEmpty());
    cluster.settle();
    assertThat(broken.runningTasks()).hasSize(2);
  }

  @Test
  void aQuarantineBindsAllSchedulersAndSparesRunningTasks() {
    healthy.drain();
    cluster.call(
        "CreateService",
        Map.of("serviceName", "d", "taskDefinition", "work", "schedulingStrategy", "DAEMON"));
    cluster.settle();
    List<String> daemon = broken.runningTasks();
    broken.failStarts(Duration.ofSeconds(20));
    submit("work", 3);
    cluster.advanceUntil(this::isOutOfUse);

    assertThat(
            cluster.call("RunTask", Map.of("taskDefinition", "work")).findValuesAsString("reason"))
        .containsOnly("INACTIVE");
    assertThat(
            new Inspector(cluster.catalog(), new Moment(cluster.now().toEpochMilli()))
                .diagnose(null, "work0")
                .sentences())
        .anyMatch(each -> each.contains(broken.id().substring(0, 8) + " is in quarantine"));
    cluster.advance(Duration.ofSeconds(25));
    assertThat(broken.runningTasks()).hasSize(1).isEqualTo(daemon);
  }

  @Test
  void anOperatorEndsAQuarantineByActivatingTheInstance() {
    broken.failStarts(Duration.ofSeconds(10));
    submit("work", 6);
    cluster.advanceUntil(this::isOutOfUse);
    cluster.advance(Duration.ofSeconds(11));

    broken.activate();

    assertThat(quarantines(broken)).isEmpty();
  }

  @Test
  void aGangGetsAnInstanceBackThatNoSingleTaskCouldTry() {
    healthy.drain();
    broken.failStarts(Duration.ofSeconds(10));
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(1)));
    jobs.submit("gang", JobSpec.gang("work", 2));

    cluster.advanceUntil(this::isOutOfUse);
    cluster.advanceUntil(() -> jobs.progress("gang").status() == Status.SUCCEEDED);
  }

  @Test
  void jobsWithABadImageFailAtOnceAndTakeNoMachineOut() {
    cluster.taskBehavior(_ -> TaskBehavior.failsToStart("no such image [fault of the instance]"));
    List<String> names = submit("work", 12);

    cluster.settle();

    assertThat(names).allMatch(name -> jobs.progress(name).status() == Status.FAILED);
    assertThat(quarantines(healthy)).isEmpty();
    assertThat(quarantines(broken)).isEmpty();
  }

  @Test
  void oneSilentRegistryTakesNoMachineOut() {
    cluster.instances().forEach(each -> each.failPulls(LONG));
    for (String family : List.of("a", "b", "c")) {
      cluster.define(family, 128, 10);
      submit(family, 2);
    }

    cluster.advance(Duration.ofSeconds(30));

    assertThat(failedStarts()).isGreaterThan(6);
    assertThat(quarantines(broken)).noneMatch(Quarantine::isInForce);
  }

  @Test
  void aMachineThatCannotPullWhatAnotherHasStartedIsTakenOut() {
    broken.failPulls(LONG);
    submit("work", 6);
    cluster.advanceUntil(_ -> isOutOfUse(), Duration.ofSeconds(20));
    assertThat(quarantines(healthy)).isEmpty();
  }

  @Test
  void machinesThatLoseTheRegistryTogetherDoNotShieldEachOther() {
    cluster.addInstances(6, 1_024, 1_000);
    broken.failPulls(LONG);
    cluster.addInstances(2, 1_024, 1_000).forEach(each -> each.failPulls(LONG));
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(2)));
    jobs.submit("many", JobSpec.array("work", 100));

    cluster.advanceUntil(_ -> isOutOfUse(), Duration.ofSeconds(20));

    assertThat(quarantines(healthy)).isEmpty();
  }

  @Test
  void startsThatFailTogetherAllCount() {
    healthy.drain();
    broken.failStarts(LONG);
    cluster.call("RunTask", Map.of("taskDefinition", cluster.define("small", 128, 10), "count", 3));
    cluster.advanceUntil(() -> failedStarts() == 3);
    assertThat(isOutOfUse()).isTrue();
  }
}
