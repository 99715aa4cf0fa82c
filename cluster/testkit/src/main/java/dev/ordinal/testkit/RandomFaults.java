package dev.ordinal.testkit;

import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.loop.Timer;
import dev.ordinal.testkit.machine.SimulatedContainer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Injects faults from the seed. Each run has a rate and a mix of its own. Many faults strike just
 * after a commit, because work is under way then.
 */
final class RandomFaults {

  private static final Duration SHORTEST = Duration.ofMillis(100);
  private static final Duration LONGEST = Duration.ofMinutes(3);
  private static final Duration ELECTION_MAX = Duration.ofSeconds(30);
  private static final Duration PAUSE_MIN = Duration.ofSeconds(2);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(15);
  private static final long AFTER_COMMIT_NANOS_MAX = 5_000_000;
  private static final int WEIGHT_BITS = 4;

  private final SimulatedCluster cluster;
  private final Managers managers;
  private final EventLoop loop;
  private final RandomGenerator random;

  /** Each kind as often as its weight; empty: no faults begin. */
  private final List<Fault> kinds = new ArrayList<>();

  private @Nullable Timer next;
  private boolean awaitsCommit;

  RandomFaults(SimulatedCluster cluster, Managers managers) {
    this.cluster = cluster;
    this.managers = managers;
    this.loop = cluster.loop();
    this.random = loop.newRandom();
    cluster.onCommit(_ -> committed());
  }

  void start(List<Fault> allowed) {
    stop();
    allowed.forEach(
        kind -> kinds.addAll(Collections.nCopies(1 << random.nextInt(WEIGHT_BITS), kind)));
    awaitsCommit = true;
    plan(between(PAUSE_MIN, PAUSE_MAX));
  }

  void stop() {
    kinds.clear();
    awaitsCommit = false;
    if (next != null) {
      next.cancel();
    }
  }

  boolean isActive() {
    return !kinds.isEmpty();
  }

  private void plan(Duration meanPause) {
    Instant due = loop.now().plusNanos(random.nextLong(2 * meanPause.toNanos()));
    next =
        loop.world()
            .at(
                due,
                () -> {
                  if (awaitsCommit || random.nextBoolean()) {
                    strike();
                  } else {
                    awaitsCommit = true;
                  }
                  plan(meanPause);
                });
  }

  private void committed() {
    if (awaitsCommit && random.nextBoolean()) {
      awaitsCommit = false;
      loop.world()
          .schedule(Duration.ofNanos(random.nextLong(AFTER_COMMIT_NANOS_MAX)), this::strike);
    }
  }

  private void strike() {
    any(kinds.stream()).ifPresent(kind -> inject(kind, between(SHORTEST, LONGEST)));
  }

  private void inject(Fault kind, Duration time) {
    switch (kind) {
      case LOST_LEADER -> cluster.loseLeader(between(SHORTEST, ELECTION_MAX));
      case LOST_ANSWER -> program().ifPresent(one -> one.loseNextAnswer(time));
      case LOST_API_ANSWER ->
          instance()
              .filter(_ -> random.nextBoolean())
              .ifPresentOrElse(SimulatedInstance::loseNextAnswer, managers::loseNextAnswer);
      case LATE_MIRROR -> program().ifPresent(one -> one.delayMirror(time));
      case EXPIRED_LEASE -> program().ifPresent(Program::expireLeases);
      case CUT_OFF_PROGRAM -> program().ifPresent(one -> one.cutOff(time));
      case FROZEN_PROGRAM -> program().ifPresent(one -> one.freeze(time));
      case CRASHED_SCHEDULER -> crash(cluster.schedulers(), time);
      case CRASHED_MANAGER -> crash(cluster.managers(), time);
      case CRASHED_AGENT -> instance().ifPresent(one -> crashAgent(one, time));
      case FROZEN_AGENT -> instance().ifPresent(one -> one.freezeAgent(time));
      case DISCONNECTED_INSTANCE -> instance().ifPresent(one -> one.disconnect(time));
      case LOST_INSTANCE -> instance().ifPresent(one -> powerOff(one, time));
      case FAILED_TASK ->
          instance().flatMap(one -> any(one.engine().running().stream())).ifPresent(this::fail);
      case HUNG_SERVER -> instance().ifPresent(this::hangServer);
      case FAILED_START -> instance().ifPresent(one -> one.failStarts(time));
      case SLOW_STOP -> instance().ifPresent(one -> one.slowStops(time));
      case STOPPED_ENGINE -> instance().ifPresent(one -> one.stopEngine(time));
      case FULL_DISK -> instance().ifPresent(one -> one.fillDisk(time));
      case HUNG_START -> instance().ifPresent(one -> one.hangStarts(time));
      case BROKEN_GPU ->
          instance()
              .ifPresent(one ->
                  any(one.engine().machine().gpus().stream())
                      .ifPresent(gpu -> one.breakGpu(gpu, time)));
      case FAILED_PULL -> instance().ifPresent(one -> one.failPulls(time));
    }
  }

  private void crash(List<? extends Program> programs, Duration time) {
    any(programs.stream().filter(Program::isRunning))
        .ifPresent(one -> {
          one.crash();
          loop.fault(time, one::restart);
        });
  }

  private void crashAgent(SimulatedInstance instance, Duration time) {
    instance.crashAgent();
    loop.fault(
        time,
        () -> {
          if (instance.isOn()) {
            instance.restartAgent();
          }
        });
  }

  private void powerOff(SimulatedInstance instance, Duration time) {
    instance.powerOff();
    loop.fault(time, instance::powerOn);
  }

  private void hangServer(SimulatedInstance instance) {
    any(instance.engine().running().stream().filter(each -> !each.task().checks().isEmpty()))
        .ifPresent(container -> instance.hangServer(container.taskId()));
  }

  private void fail(SimulatedContainer container) {
    loop.announce(container + " fails");
    container.exit(1);
  }

  private Optional<Program> program() {
    return any(
        Stream.<Program>concat(cluster.managers().stream(), cluster.schedulers().stream())
            .filter(Program::isRunning));
  }

  private Optional<SimulatedInstance> instance() {
    return any(cluster.instances().stream().filter(SimulatedInstance::isRunning));
  }

  private <T> Optional<T> any(Stream<T> candidates) {
    List<T> all = candidates.toList();
    return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
  }

  /**
   * Each order of magnitude is equally likely, so that times fall on both sides of each timeout.
   */
  private Duration between(Duration least, Duration most) {
    double factor =
        StrictMath.pow((double) most.toMillis() / least.toMillis(), random.nextDouble());
    return Duration.ofMillis(Math.round(least.toMillis() * factor));
  }
}
