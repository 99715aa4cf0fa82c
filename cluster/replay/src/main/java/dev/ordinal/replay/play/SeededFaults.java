package dev.ordinal.replay.play;

import com.google.common.base.Ascii;
import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.testkit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Injects faults into a run, one at a time. The seed decides their kinds, times and targets. */
final class SeededFaults {
  /** A run gets about this many, unless it is too short for them. */
  private static final int FAULTS_MAX = 60;

  private static final int SECONDS_MAX = 30;
  private static final int ELECTION_MILLIS_MAX = 3_000;
  private static final int REACTION_MILLIS = 15;

  /** Longer than the leases of a crashed program. */
  private static final Duration RECOVERY = Duration.ofSeconds(15);

  private final SimulatedCluster cluster;
  private final TraceClock clock;
  private final Timetable timetable;
  private final PlayedSchedulers schedulers;
  private final PlayedInstances instances;
  private final RandomGenerator random;
  private final Multiset<Kind> injected = EnumMultiset.create(Kind.class);

  /** Holds the faults of this round. A round has each kind once for each scheduler. */
  private final List<Strike> round = new ArrayList<>();

  private long recoveredAt;

  private enum Kind {
    CRASHES,
    LOST_ANSWERS,
    LATE_STATES,
    RACING_COPIES,
    LOST_LEADERS,
    LOST_MACHINES
  }

  private record Strike(Kind kind, Contender target) {}

  SeededFaults(
      SimulatedCluster cluster,
      TraceClock clock,
      Timetable timetable,
      PlayedSchedulers schedulers,
      PlayedInstances instances) {
    this.cluster = cluster;
    this.clock = clock;
    this.timetable = timetable;
    this.schedulers = schedulers;
    this.instances = instances;
    this.random = cluster.loop().newRandom();
  }

  /** May inject a fault. Call it after arrivals and ends, because schedulers act then. */
  void mayStrike(int tasks) {
    if (clock.now() < recoveredAt
        || injected.size() == FAULTS_MAX
        || random.nextInt(2 * tasks) >= FAULTS_MAX) {
      return;
    }
    if (round.isEmpty()) {
      for (Contender target : schedulers.contenders()) {
        Stream.of(Kind.values()).forEach(kind -> round.add(new Strike(kind, target)));
      }
      Collections.shuffle(round, random);
    }
    Strike strike = round.removeLast();
    Duration time = Duration.ofSeconds(random.nextInt(2, SECONDS_MAX + 1));
    inject(strike, time);
    injected.add(strike.kind());
    clock.stayAwake(time.plus(RECOVERY));
    recoveredAt = clock.now() + time.plus(RECOVERY).toMillis();
  }

  private void inject(Strike strike, Duration time) {
    SchedulerCopy copy = schedulers.firstCopy(strike.target());
    Consumer<Runnable> afterwards =
        end -> timetable.at(clock.now() + time.toMillis()).changes().add(end);
    switch (strike.kind()) {
      case CRASHES -> {
        copy.crash();
        afterwards.accept(copy::restart);
      }
      case LOST_ANSWERS -> copy.loseAnswer();
      case LATE_STATES -> copy.delay(time);
      case RACING_COPIES -> afterwards.accept(schedulers.start(strike.target())::crash);
      case LOST_LEADERS -> loseLeader();
      case LOST_MACHINES -> afterwards.accept(instances.loseOne(random));
    }
  }

  /** The leader fails a moment later, when commits are on their way. */
  private void loseLeader() {
    Duration election = Duration.ofMillis(random.nextInt(ELECTION_MILLIS_MAX));
    cluster
        .loop()
        .world()
        .schedule(
            Duration.ofMillis(random.nextInt(REACTION_MILLIS)), () -> cluster.loseLeader(election));
  }

  /** Names each kind with its count. */
  String summary() {
    return Stream.of(Kind.values())
        .map(kind -> Ascii.toLowerCase(kind.name()).replace('_', ' ') + " " + injected.count(kind))
        .collect(Collectors.joining(", "));
  }
}
