package dev.ordinal.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.ordinal.client.Key;
import dev.ordinal.client.Transaction;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs the nested classes as a user's tests. */
class OrdinalExtensionIT {
  private static final List<Long> SEEDS = new ArrayList<>();
  private static final List<EmbeddedStore> STORES = new ArrayList<>();

  private static List<Throwable> failuresOf(Class<?> tests, Map<String, String> configuration) {
    SEEDS.clear();
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create(
            LauncherConfig.builder()
                .enableTestExecutionListenerAutoRegistration(false)
                .enableLauncherSessionListenerAutoRegistration(false)
                .build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(tests))
                .enableImplicitConfigurationParameters(false)
                .configurationParameters(configuration)
                .build(),
            listener);
    return listener.getSummary().getFailures().stream()
        .map(TestExecutionSummary.Failure::getException)
        .toList();
  }

  @OrdinalTest(seed = 5, managers = 2, shippedSchedulers = false)
  static class Seeded {
    private final SimulatedCluster ofConstructor;

    Seeded(SimulatedCluster cluster) {
      ofConstructor = cluster;
    }

    @BeforeEach
    void prepare(SimulatedCluster cluster) {
      cluster.addInstances(1, 100, 100);
    }

    @Nested
    class Inner {
      @Seeds(3)
      void failsWithSeed6(SimulatedCluster cluster) {
        assertThat(cluster).isSameAs(ofConstructor);
        assertThat(cluster.instances()).hasSize(1);
        assertThat(cluster.managers()).hasSize(2);
        assertThat(cluster.schedulers()).isEmpty();
        SEEDS.add(cluster.seed());
        assertThat(cluster.seed()).isNotEqualTo(6);
      }
    }
  }

  @Test
  void eachSeedGetsANewClusterAndAFailureSaysHowToRepeatIt() {
    assertThat(failuresOf(Seeded.class, Map.of()))
        .singleElement()
        .satisfies(failure -> assertThat(failure).hasStackTraceContaining("-Dordinal.seed=6"));
    assertThat(SEEDS).containsExactly(5L, 6L, 7L);

    assertThat(failuresOf(Seeded.class, Map.of("ordinal.seed", "6"))).hasSize(1);
    assertThat(SEEDS).containsExactly(6L);
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  static class OnlySeeds {
    @Seeds(1)
    void runs(SimulatedCluster cluster) {
      SEEDS.add(cluster.seed());
    }
  }

  @Test
  void theCommandLineChangesTheNumberOfSeeds() {
    assertThat(failuresOf(OnlySeeds.class, Map.of("ordinal.seeds", "2"))).isEmpty();
    assertThat(SEEDS).containsExactly(1L, 2L);
    assertThat(failuresOf(OnlySeeds.class, Map.of("ordinal.seeds", "many")).getFirst())
        .hasMessage("ordinal.seeds must be a whole number, not 'many'");
  }

  @OrdinalTest
  static class BreaksARule {
    @Test
    void takesRoomForNoTask(SimulatedCluster cluster) {
      String instance = cluster.addInstances(1, 100, 100).getFirst().id();
      Key cpu = Key.of("ecs/free/default/" + instance + "/cpu");
      cluster.client().commit(Transaction.blind().add(cpu, -1).build()).orThrow();
    }
  }

  @Test
  void aBrokenRuleFailsATestThatAssertsNothing() {
    assertThat(failuresOf(BreaksARule.class, Map.of()))
        .singleElement()
        .satisfies(failure ->
            assertThat(failure)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("ecs/free/default/"));
  }

  @OrdinalTest
  static class SharesAStore {
    @BeforeAll
    static void prepare(EmbeddedStore store) {
      STORES.add(store);
    }

    @Test
    void getsTheSharedOne(EmbeddedStore store) {
      assertThat(store).isSameAs(STORES.getFirst());
      assertThat(store.awaitLeader()).isOne();
    }

    @Test
    @OrdinalTest(replicas = 3)
    void getsItsOwn(EmbeddedStore store) {
      assertThat(store.addresses()).hasSize(3);
      STORES.add(store);
    }
  }

  @Test
  void storesLiveAsLongAsTheirTestOrClass() {
    assertThat(failuresOf(SharesAStore.class, Map.of())).isEmpty();
    assertThat(STORES).hasSize(2).allSatisfy(store -> assertThat(store.folder()).doesNotExist());
  }
}
