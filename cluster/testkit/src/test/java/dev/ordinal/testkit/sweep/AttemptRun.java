package dev.ordinal.testkit.sweep;

import dev.ordinal.testkit.Fault;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;

/**
 * One seed of work that must be seen through. Random faults pass, but two of the three machines may
 * also die or break for good.
 */
public final class AttemptRun implements LongFunction<String> {
  private static final int STEPS = 10;
  private static final Duration FOR_GOOD = Duration.ofDays(30);
  private static final Duration WAIT_MAX = Duration.ofHours(2);

  /**
   * A crashed program is no fault of a machine. Dead and frozen agents are left to other sweeps;
   * {@link #harm} only restarts them.
   */
  private static final Fault[] FAULTS =
      EnumSet.complementOf(EnumSet.of(Fault.FAILED_TASK, Fault.CRASHED_AGENT, Fault.FROZEN_AGENT))
          .toArray(Fault[]::new);

  @Override
  public String apply(long seed) {
    return SeededRun.verdict(() -> run(seed));
  }

  static SeededRun.Summary run(long seed) {
    RandomGenerator random = new SplittableRandom(~seed);
    return SeededRun.simulate(seed, random, cluster -> work(cluster, random));
  }

  private static void work(SimulatedCluster cluster, RandomGenerator random) {
    List<SimulatedInstance> machines =
        cluster.addInstances(3, InstanceSpec.of(1_024, 1_000).withGpus(2));
    cluster.limits().setLostAfter(Duration.ofMinutes(1));
    cluster.limits().letRunTaskWait(Duration.ofMinutes(random.nextInt(1, 10)));
    cluster.shares().setPreemption(random.nextBoolean());
    for (int copies = random.nextInt(1, 3); copies > 0; copies--) {
      cluster.batchScheduler();
      cluster.schedule(AttemptWork.SCHEDULER, QueueWork.POLICY);
    }
    AttemptWork work = new AttemptWork(cluster, random);
    cluster.startFaults(FAULTS);
    for (int step = 0; step < STEPS; step++) {
      SeededRun.request(work::step);
      cluster.advance(SeededRun.upTo(10, random));
      if (random.nextInt(4) == 0) {
        harm(machines.get(random.nextInt(1, 3)), random);
      }
    }
    cluster.stopFaults();
    cluster.eventually("OUTCOME", WAIT_MAX, work::assertAllHasEnded);
    cluster.advanceUntil(work::haveRequestsEnded);
    cluster.eventually("OUTCOME", WAIT_MAX, work::assertAllHasEnded);
    cluster.eventually("SUCCEEDS", Duration.ZERO, work::assertCorrectWorkHasSucceeded);
    cluster.eventually("OUTCOME", Duration.ZERO, work::assertOneOutcome);
  }

  private static void harm(SimulatedInstance machine, RandomGenerator random) {
    switch (random.nextInt(6)) {
      case 0 -> machine.powerOff();
      case 1 -> machine.failStarts(FOR_GOOD);
      case 2 -> machine.breakGpu(Integer.toString(random.nextInt(2)), FOR_GOOD);
      case 3 -> machine.disconnect(FOR_GOOD);
      case 4 -> machine.disconnect(Duration.ofSeconds(random.nextInt(50, 150)));
      default -> {
        if (machine.isRunning()) {
          machine.restartAgent();
        }
      }
    }
  }
}
