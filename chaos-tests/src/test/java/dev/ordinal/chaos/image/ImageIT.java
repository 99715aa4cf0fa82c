package dev.ordinal.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.HealthCheck;
import dev.ordinal.chaos.Seed;
import dev.ordinal.chaos.campaign.ChaosRun;
import dev.ordinal.chaos.campaign.RunResult;
import dev.ordinal.chaos.campaign.Scenario;
import dev.ordinal.chaos.cluster.ChaosCluster;
import dev.ordinal.chaos.container.ContainerCluster;
import dev.ordinal.chaos.container.ContainerFaults;
import dev.ordinal.chaos.container.ContainerLimits;
import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.chaos.fault.Faults;
import dev.ordinal.chaos.load.Agreement;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@EnabledIf(
    value = "dev.ordinal.chaos.image.Surroundings#haveAnEngine",
    disabledReason =
        "skipped: no container engine answers; start Docker, or name one in DOCKER_HOST")
@Tag("image")
class ImageIT {
  /** A busy machine may have no leader for a while after all replicas are healthy. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private String image;

  @BeforeAll
  void build() {
    image = PresentImage.build();
  }

  @AfterAll
  void remove() {
    DockerClientFactory.instance().client().removeImageCmd(image).exec();
  }

  @Test
  void replicasAgreeOnWhatClientsOfTheHostCommit() throws Exception {
    try (ContainerStore store = ContainerStore.start(image);
        OrdinalClient client =
            OrdinalClient.builder(store.addresses()).commitTimeout(PATIENCE).build()) {
      Transaction greeting = Transaction.blind().put(Key.of("greeting"), Value.of("hello")).build();
      OrderId order = client.commit(greeting).orThrow().order();
      assertThat(Agreement.findings(client.addresses(), order)).isEmpty();
      String owner = store.container(1).execInContainer("stat", "-c", "%u", "/proc/1").getStdout();
      assertThat(owner.strip()).as("replicas are not root").isEqualTo("10001");
    }
  }

  @Test
  void aProcessThatDoesNotGrowReachesItsMemoryLimit() {
    // Like a quiet replica, it has a steady heap and adds little to its log.
    String holdAndWrite =
        "printf -v held %20000000s; exec 3>/tmp/log; echo ready;"
            + " while :; do printf %200s >&3; read -t 0.05; done";
    try (GenericContainer<?> steady = new GenericContainer<>(image)) {
      steady
          .withCreateContainerCmdModifier(command ->
              command
                  .withEntrypoint("bash", "-c", holdAndWrite)
                  .withStdinOpen(true)
                  // The image's health check would use up the memory by itself.
                  .withHealthcheck(new HealthCheck().withTest(List.of("NONE"))))
          .withNetworkMode("none")
          .waitingFor(Wait.forLogMessage("ready\n", 1))
          .start();

      new ContainerLimits(steady.getContainerId()).exhaustMemory();

      assertThat(steady.getCurrentContainerInfo().getHostConfig().getMemory())
          .isBetween(10_000_000L, 100_000_000L);
    }
  }

  @Test
  @Tag("long")
  @Tag("heavy")
  @EnabledIf(
      value = "dev.ordinal.chaos.image.Surroundings#haveRoot",
      disabledReason = "skipped: only root can take power and packets from a container")
  void everyPromiseIsKeptByContainersThatLosePowerAndPackets(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder, TestInfo test) throws Exception {
    Seed seed = Seed.of(1, test);
    Faults possible = Faults.with(ContainerFaults.all());
    List<Fault> faults =
        Stream.of("power-all", "lossy-network", "cut-leader", "little-memory", "move")
            .map(possible::named)
            .toList();
    Scenario scenario = new Scenario(seed.value(), 3, 8, 6, faults);
    try (ChaosCluster cluster =
        ContainerCluster.start(image, List.of(), seed.processors(), scenario.nodes(), folder)) {
      RunResult result = ChaosRun.run(scenario, cluster, System.out::println);
      assertThat(result.complaints()).as("%s; see %s", seed, folder).isEmpty();
    }
  }
}
