package dev.ordinal.manager.attempt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Quarantine;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobProgress.Status;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.SimulatedJobs;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The agent finds broken GPUs, and jobs without retries outlive them. */
@OrdinalTest
class BrokenGpusTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final Set<Quarantine> everSeen = new HashSet<>();
  private SimulatedCluster cluster;
  private SimulatedJobs jobs;
  private SimulatedInstance machine;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    jobs = cluster.jobs();
    cluster.call(
        "RegisterTaskDefinition",
        """
        {"family": "train", "containerDefinitions": [{"name": "c", "image": "any", "memory": 10,
          "resourceRequirements": [{"type": "GPU", "value": "1"}]}]}
        """);
    machine = cluster.addInstance(InstanceSpec.of(1_024, 1_000).withGpus(2, "NVIDIA-H200"));
    cluster.always("quarantines are noted", seen -> everSeen.addAll(quarantines(seen)));
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(3)));
  }

  private List<Quarantine> quarantines(Catalog seen) {
    return seen.instance(cluster.name(), machine.id()).orElseThrow().quarantines();
  }

  private void awaitSuccess(String job) {
    cluster.advanceUntil(
        () -> List.of(Status.SUCCEEDED, Status.FAILED).contains(jobs.progress(job).status()));
    assertThat(jobs.progress(job).status()).isEqualTo(Status.SUCCEEDED);
  }

  private List<Task> victims() {
    return cluster.tasks().stream().filter(task -> !MachineFault.of(task).isEmpty()).toList();
  }

  private String why(String name) {
    Inspector inspector =
        new Inspector(cluster.catalog(), new Moment(cluster.now().toEpochMilli()));
    return String.join(" ", inspector.diagnose(null, name).sentences());
  }

  private JsonNode described() {
    return cluster
        .call(
            "DescribeContainerInstances",
            Map.of(
                "containerInstances", List.of(machine.arn()),
                "include", List.of("CONTAINER_INSTANCE_HEALTH")))
        .at("/containerInstances/0");
  }

  @Test
  void aGpuThatIsLostWhileIdleGetsNoTaskUntilItRecovers() {
    machine.loseGpu("0");
    cluster.advance(Duration.ofSeconds(35));
    jobs.submit("sweep", JobSpec.array("train", 8));
    awaitSuccess("sweep");

    assertThat(cluster.tasks()).hasSize(8).flatMap(Task::gpuIds).containsOnly("1");
    assertThat(described().at("/healthStatus/overallStatus").asString()).isEqualTo("IMPAIRED");
    assertThat(described().at("/remainingResources/4/stringSetValue")).hasToString("[\"1\"]");

    machine.repairGpu("0");
    jobs.submit("both", JobSpec.gang("train", 2));
    awaitSuccess("both");
    assertThat(described().at("/healthStatus/overallStatus").asString()).isEqualTo("OK");
  }

  @Test
  void theOneVictimKeepsItsRetriesAndWhyNamesTheGpu() {
    jobs.submit("sweep", JobSpec.array("train", 8));
    cluster.advanceUntil(() -> machine.runningTasks().size() == 2);
    machine.loseGpu("1");
    awaitSuccess("sweep");

    assertThat(victims()).hasSize(1);
    assertThat(why(victims().getFirst().id()))
        .contains("[fault of GPU 1]", "not to blame", "is in quarantine until it recovers");
  }

  @Test
  void aRestartedAgentOffersNoLostGpu() {
    machine.crashAgent();
    machine.loseGpu("0");
    machine.loseGpu("1");
    cluster.advance(MINUTE);
    jobs.submit("train", JobSpec.of("train", 1));
    machine.restartAgent();
    cluster.advance(Duration.ofMinutes(3));

    assertThat(cluster.tasks()).isEmpty();
    assertThat(why("train")).contains("GPU 0 of instance", "no longer lists it");
  }

  @Test
  void neitherAProgramsOwnErrorNorASlowCheckTakesAGpuOut() {
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(1), 1));
    jobs.submit("bad", JobSpec.array("train", 10));
    cluster.settle();
    machine.hangGpuChecks(Duration.ofMinutes(4));
    jobs.submit("worse", JobSpec.array("train", 10));
    cluster.advance(Duration.ofMinutes(3));

    assertThat(jobs.progress("worse").status()).isEqualTo(Status.FAILED);
    cluster.recover();
    assertThat(victims()).isEmpty();
    assertThat(everSeen).isEmpty();
  }

  @Test
  void aDriverThatHangsForGoodDoesNotDrainTheQueue() {
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(MINUTE));
    machine.hangGpuChecks(Duration.ofMinutes(15));
    jobs.submit("sweep", JobSpec.array("train", 16));
    cluster.advance(Duration.ofMinutes(6));
    machine.loseGpu("0");
    awaitSuccess("sweep");

    assertThat(victims()).hasSizeBetween(1, 3);
  }

  @Test
  void aSlowCheckStillSavesTheRetryOfAVictim() {
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(MINUTE));
    jobs.submit("sweep", JobSpec.array("train", 2));
    cluster.advanceUntil(() -> machine.runningTasks().size() == 2);
    machine.hangGpuChecks(Duration.ofSeconds(45));
    machine.loseGpu("0");
    awaitSuccess("sweep");
  }

  @Test
  void anUnknownModelIsAnsweredWithTheKnownOnes() {
    cluster.call(
        "RegisterTaskDefinition",
        """
        {"family": "big", "containerDefinitions": [{"name": "c", "image": "any", "memory": 10,
          "resourceRequirements": [{"type": "GPU", "value": "1"},
                                   {"type": "GPU_MODEL", "value": "H200"}]}]}
        """);
    jobs.submit("big", JobSpec.of("big", 1));
    cluster.advance(MINUTE);
    assertThat(why("big")).contains("ordinal.gpu-model=H200 (known models: NVIDIA-H200)");
  }
}
