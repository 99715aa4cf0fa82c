package dev.ordinal.services.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.CircuitBreaker;
import dev.ordinal.manager.model.CircuitBreaker.Threshold;
import dev.ordinal.manager.model.CircuitBreaker.ThresholdType;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Service.DeploymentConfiguration;
import dev.ordinal.manager.model.ServiceDeployment;
import dev.ordinal.manager.model.ServiceDeployment.Status;
import dev.ordinal.manager.model.Task;
import dev.ordinal.services.plan.SimulatedService.Behavior;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole deployments of random services, with schedulers that compete on outdated states. */
class DeploymentPropertiesTest {
  /** Covers each strategy with each kind of failure. Set the property "seeds" for more. */
  private static final int SEEDS = Integer.getInteger("seeds", 24);

  private static final Duration SETTLED = Duration.ofMinutes(3);
  private static final CircuitBreaker ROLLBACK = new CircuitBreaker(true, true, null, null);
  private static final List<Behavior> BAD =
      List.of(
          Behavior.NEVER_STARTS, Behavior.CRASHES, Behavior.UNHEALTHY, Behavior.CRASHES_UNCHECKED);

  private static void forEachSeed(LongConsumer property) {
    Long only = Long.getLong("seed");
    for (long seed = only == null ? 0 : only; seed < (only == null ? SEEDS : only + 1); seed++) {
      try {
        property.accept(seed);
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError(
            "repeat with: mvn test -pl cluster/schedulers -am -Dtest=DeploymentPropertiesTest"
                + " -Dsurefire.failIfNoSpecifiedTests=false -Dseed="
                + seed,
            failure);
      }
    }
  }

  /** A steady service whose limits let a deployment proceed. */
  private static SimulatedService steady(long seed) {
    Random random = new Random(seed * 7_919);
    boolean daemon = seed % 3 == 0;
    int maximum = daemon ? 100 : 100 + 50 * random.nextInt(3);
    int minimum = 50 * random.nextInt(maximum == 100 ? 2 : 3);
    return steady(
        new SimulatedService(
            seed,
            daemon ? Service.DAEMON : Service.REPLICA,
            2 + random.nextInt(7),
            new DeploymentConfiguration(maximum, minimum),
            seed % 2 == 0 ? Behavior.GOOD : Behavior.GOOD_WITH_CHECK));
  }

  private static SimulatedService steady(SimulatedService world) {
    world.run(SETTLED, () -> {});
    assertThat(world.service().latest().status()).isEqualTo(Status.SUCCESSFUL);
    return world;
  }

  private static Behavior bad(long seed) {
    return BAD.get((int) (seed / 6 % BAD.size()));
  }

  private static void runWithinLimits(SimulatedService world, Duration time) {
    Service service = world.service().service();
    DeploymentConfiguration limits = service.deploymentConfiguration();
    world.run(
        time,
        () -> {
          assertThat(world.serving()).isGreaterThanOrEqualTo(limits.least(service.desiredCount()));
          assertThat((long) world.live().size())
              .isLessThanOrEqualTo(limits.most(service.desiredCount()));
        });
  }

  @Test
  void aFailingRevisionNeverTakesHealthyTasksBelowTheMinimumAndEachFailureCountsOnce() {
    forEachSeed(seed -> {
      SimulatedService world = steady(seed);
      world.deploy(bad(seed), CircuitBreaker.DISABLED, 0);
      // Longer than stopped tasks are remembered.
      runWithinLimits(world, Duration.ofMinutes(25));
      assertThat(world.service().latest().status()).isEqualTo(Status.IN_PROGRESS);
      assertThat(world.service().latest().failures().total())
          .isPositive()
          .isEqualTo(world.failed.size());
    });
  }

  @Test
  void theCircuitBreakerRollsBackOnceAndAllGoodTasksReturn() {
    forEachSeed(seed -> {
      SimulatedService world = steady(seed);
      String good = world.service().revision().id();
      world.deploy(bad(seed), ROLLBACK, 0);
      runWithinLimits(world, Duration.ofMinutes(15));
      ServiceDeployment latest = world.service().latest();
      int count = world.service().service().desiredCount();
      assertThat(latest.status()).isEqualTo(Status.ROLLBACK_SUCCESSFUL);
      assertThat((long) latest.outcome().failures().total())
          .isBetween(ROLLBACK.threshold(count), (long) world.failed.size());
      assertThat(world.events).containsOnlyOnce("rolling back to deployment " + good + ".");
      assertThat(world.live()).hasSize(count).allMatch(task -> good.equals(task.startedBy()));
      assertThat(world.service().service().deployments()).hasSize(1);
    });
  }

  @Test
  void withoutRollbackAFailedDeploymentStartsNoMoreTasksUntilTheNextOne() {
    forEachSeed(seed -> {
      SimulatedService world = steady(seed);
      world.deploy(bad(seed), new CircuitBreaker(true, false, null, null), 0);
      runWithinLimits(world, Duration.ofMinutes(12));
      int failures = world.failed.size();
      runWithinLimits(world, SETTLED);
      assertThat(world.service().latest().status()).isEqualTo(Status.STOPPED);
      assertThat(world.failed).hasSize(failures);
      assertThat(world.serving()).isEqualTo(world.service().service().desiredCount());

      world.deploy(Behavior.GOOD_WITH_CHECK, ROLLBACK, 0);
      runWithinLimits(world, Duration.ofMinutes(8));
      assertThat(world.service().latest().status()).isEqualTo(Status.SUCCESSFUL);
      assertThat(world.live()).allMatch(world.service().service()::isOfNewest);
    });
  }

  @Test
  void aTaskThatCrashesAfterAHealthyRunHasNotFailed() {
    forEachSeed(seed -> {
      SimulatedService world = steady(seed);
      world.crash();
      assertThat(world.record().failures()).isZero();
      assertThat(world.record().isProven()).isTrue();
    });
  }

  private static SimulatedService two(String strategy, int maximum, int minimum) {
    DeploymentConfiguration limits = new DeploymentConfiguration(maximum, minimum);
    return steady(new SimulatedService(1, strategy, 2, limits, Behavior.GOOD));
  }

  @Test
  void anUnhealthyTaskStaysForItsGracePeriod() {
    SimulatedService world = two(Service.REPLICA, 200, 100);
    world.deploy(Behavior.UNHEALTHY, ROLLBACK, 600);
    runWithinLimits(world, Duration.ofMinutes(9));
    assertThat(world.live())
        .filteredOn(task -> task.progress().healthStatus() == HealthStatus.UNHEALTHY)
        .hasSize(2);
    assertThat(world.failed).isEmpty();
    runWithinLimits(world, SETTLED);
    assertThat(world.failed).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"REPLICA, 200, 100", "DAEMON, 100, 0"})
  void aProtectedTaskOutlastsADeployment(String strategy, int maximum, int minimum) {
    SimulatedService world = two(strategy, maximum, minimum);
    Task worker = world.live().getFirst();
    world.protectedTasks.add(worker.id());
    world.deploy(Behavior.GOOD_WITH_CHECK, ROLLBACK, 0);
    runWithinLimits(world, SETTLED);
    assertThat(world.live())
        .filteredOn(task -> !world.service().service().isOfNewest(task))
        .containsExactly(worker);
    assertThat(world.service().latest().status()).isEqualTo(Status.IN_PROGRESS);
    world.protectedTasks.clear();
    assertThat(steady(world).live()).doesNotContain(worker);
  }

  @Test
  void aDaemonStopsLastOnADrainingInstance() {
    SimulatedService world = two(Service.DAEMON, 100, 0);
    world.setInstance("i0", false);
    world.busy.add("i0");
    assertThat(steady(world).live()).hasSize(2);
    world.busy.clear();
    assertThat(steady(world).live()).extracting(Task::instanceId).containsExactly("i1");
  }

  @Test
  void aFirstDeploymentHasNothingToRollBackTo() {
    DeploymentConfiguration limits = new DeploymentConfiguration(null, null);
    SimulatedService world = new SimulatedService(1, Service.REPLICA, 2, limits, Behavior.CRASHES);
    world.deploy(Behavior.CRASHES, ROLLBACK, 0);
    world.run(SETTLED, () -> {});
    assertThat(world.service().latest().status()).isEqualTo(Status.ROLLBACK_FAILED);
    assertThat(world.live()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "BOUNDED_PERCENT, 50, 1, 3",
    "BOUNDED_PERCENT, 50, 25, 13",
    "BOUNDED_PERCENT, 50, 800, 200",
    "UNBOUNDED_PERCENT, 50, 800, 400",
    "COUNT, 7, 800, 7"
  })
  void theThresholdIsThatOfEcs(ThresholdType type, int value, int desiredCount, int threshold) {
    CircuitBreaker breaker = new CircuitBreaker(true, true, null, new Threshold(type, value));
    assertThat(breaker.threshold(desiredCount)).isEqualTo(threshold);
  }
}
