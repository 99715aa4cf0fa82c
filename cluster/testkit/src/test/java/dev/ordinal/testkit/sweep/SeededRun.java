package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.blox.model.Environment;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.judge.BrokenRule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** One seed: random requests under all faults, then recovery, and then the goals of all work. */
public final class SeededRun implements LongFunction<String> {

  static final int INSTANCES_MIN = 3;
  static final InstanceSpec INSTANCE = InstanceSpec.of(2_048, 2_048).withGpus(1);

  private static final int STEPS = 12;
  private static final int PAUSE_MILLIS_MAX = 10_000;

  /** A service whose tasks have failed often pauses for 15 minutes. */
  static final Duration RECOVERY_MAX = Duration.ofMinutes(30);

  /** What a seed has done. */
  record Summary(String digest, long transactions, int tasks, int faults, Duration time) {}

  @Override
  public String apply(long seed) {
    return verdict(() -> run(seed));
  }

  /** The broken rule, a colon and the report; empty if the run breaks none. */
  static String verdict(Supplier<Summary> run) {
    try {
      Summary _ = run.get();
      return "";
    } catch (BrokenRule broken) {
      return broken.rule() + ": " + broken.getMessage();
    }
  }

  static Summary run(long seed) {
    RandomGenerator random = new SplittableRandom(~seed);
    return simulate(seed, random, cluster -> work(cluster, random));
  }

  private static void work(SimulatedCluster cluster, RandomGenerator random) {
    cluster.addInstances(INSTANCES_MIN + random.nextInt(2), INSTANCE);

    cluster.taskBehavior(task ->
        random.nextInt(10) == 0
            ? behavior(task, random).unhealthyAfter(upTo(30, random))
            : behavior(task, random));
    List<Work> works = chooseWork(cluster, random);
    cluster.startFaults();
    for (int step = 0; step < STEPS; step++) {
      request(works.get(random.nextInt(works.size()))::step);
      cluster.advance(
          Duration.ofMillis(random.nextInt(random.nextBoolean() ? PAUSE_MILLIS_MAX : 10)));
    }
    cluster.taskBehavior(task -> behavior(task, random));
    if (random.nextInt(4) == 0) {
      deregister(cluster, some(cluster.instances(), 1, random).getFirst().id());
    }
    cluster.recover();
    registerAgain(cluster);
    cluster.instances().forEach(SimulatedInstance::activate);
    works.forEach(work -> cluster.eventually(work.rule(), RECOVERY_MAX, work::assertDone));
    cluster.recover();
    cluster.settle();
  }

  /** Runs a scenario on a cluster without instances and schedulers. */
  static Summary simulate(long seed, RandomGenerator random, Consumer<SimulatedCluster> scenario) {
    try (SimulatedCluster cluster =
        SimulatedCluster.builder()
            .seed(seed)
            .managers(random.nextInt(1, 3))
            .shippedSchedulers(false)
            .promises(new ShippedPromises())
            .start()) {
      Instant start = cluster.now();
      List<String> faults = new ArrayList<>();
      cluster.loop().onAnnouncement(faults::add);
      scenario.accept(cluster);
      return new Summary(
          cluster.journalDigest(),
          cluster.catalog().order(),
          cluster.tasks().size(),
          faults.size(),
          start.until(cluster.now()));
    }
  }

  static void deregister(SimulatedCluster cluster, String id) {
    cluster.loop().announce("instance " + id + " is deregistered by force");
    try {
      cluster.call("DeregisterContainerInstance", Map.of("containerInstance", id, "force", true));
    } catch (EcsException failure) {
      // A call that is repeated after a lost answer finds no instance.
      if (cluster.catalog().registered(cluster.name(), id).isPresent()) {
        throw failure;
      }
    }
  }

  /** Restarts the agents of deregistered instances, as their log advises. */
  static void registerAgain(SimulatedCluster cluster) {
    for (SimulatedInstance each : cluster.instances()) {
      if (cluster.catalog().registered(cluster.name(), each.id()).isEmpty()) {
        each.restartAgent();
        cluster.eventually(
            "CONNECTED",
            RECOVERY_MAX,
            seen ->
                assertThat(seen.registered(cluster.name(), each.id())).as("%s", each).isPresent());
      }
    }
  }

  /** Most seeds have few kinds of work, so that their requests and faults meet more often. */
  private static List<Work> chooseWork(SimulatedCluster cluster, RandomGenerator random) {
    List<Supplier<Work>> kinds =
        List.of(
            () -> ServiceWork.create(cluster, random),
            () -> new DaemonWork(cluster),
            () -> new JobWork(cluster, random),
            () -> new CallWork(cluster, random),
            () -> new QueueWork(cluster));
    List<Work> works =
        some(kinds, random.nextInt(10) == 0 ? kinds.size() : 2, random).stream()
            .map(Supplier::get)
            .toList();
    works.forEach(
        work -> Collections.nCopies(random.nextInt(1, 3), work).forEach(Work::startScheduler));
    return works;
  }

  static <T> List<T> some(List<T> all, int count, RandomGenerator random) {
    List<T> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, random);
    return shuffled.subList(0, count);
  }

  /** A request fails while the store has no leader. It may have taken effect or not. */
  static void request(Runnable step) {
    try {
      step.run();
    } catch (EcsException failure) {
      if (!failure.isOfTheService()) {
        throw failure;
      }
    }
  }

  static TaskBehavior behavior(Task task, RandomGenerator random) {
    boolean isKept = task.group().startsWith("service:") || Environment.isDaemon(task.group());
    return (isKept ? TaskBehavior.endless() : TaskBehavior.exitsAfter(upTo(30, random)))
        .startsIn(upTo(3, random))
        .stopsIn(upTo(5, random));
  }

  /** Often zero, so that events meet. */
  static Duration upTo(int seconds, RandomGenerator random) {
    return Duration.ofMillis(random.nextInt(4) == 0 ? 0 : random.nextInt(seconds * 1_000));
  }
}
