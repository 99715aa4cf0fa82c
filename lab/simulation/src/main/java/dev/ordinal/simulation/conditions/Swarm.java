package dev.ordinal.simulation.conditions;

import dev.ordinal.consensus.core.Quota;
import dev.ordinal.consensus.core.Settings;
import dev.ordinal.consensus.core.Timing;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.CountingQuorums;
import dev.ordinal.consensus.quorum.Incarnation;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Draws the conditions of a run. Most kinds of faults are absent from most runs. That makes runs
 * differ and leaves room for rare combinations (Groce et al., "Swarm Testing", 2012).
 */
public final class Swarm {
  private static final int MILLION = 1_000_000;
  private static final int NODES_MAX = 7;
  private static final long ROOMY_BYTES = 1 << 20;
  private static final int OPERATIONS_MAX = 100_000;

  private final Chance chance;

  private Swarm(Chance chance) {
    this.chance = chance;
  }

  public static Conditions draw(Chance chance) {
    return new Swarm(chance).conditions();
  }

  private Conditions conditions() {
    Conditions.Group group = group();
    return new Conditions(
        group,
        wire(),
        storage(),
        shell(group.settings().timing()),
        load(group.settings().timing()),
        faults(group.settings().timing()),
        chance.between(100, 600),
        changes(group.members().nodes().size()),
        crashPoint(),
        Conditions.Comparison.NONE,
        Conditions.Lasting.NONE);
  }

  /**
   * Draws a run that ends with lasting faults. Its replicas have the settings of production, so
   * that it checks the times that the manual promises.
   */
  public static Conditions drawLasting(Chance chance) {
    return new Swarm(chance).lastingConditions();
  }

  private Conditions lastingConditions() {
    Conditions.Group group = productionGroup();
    Timing timing = group.settings().timing();
    Conditions.Lasting lasting = lasting();
    boolean troubled = !lasting.onlyLeaderDies() && (!lasting.healsFirst() || chance.oneIn(4));
    return new Conditions(
        group,
        wire(),
        new Conditions.Storage(chance.pick(1, 100, 1_000), chance.pick(0, 100), false),
        new Conditions.Shell(50, 256, chance.pick(0, 5), 50, rate(2, 500_000), 0),
        load(timing),
        faults(timing),
        troubled ? chance.between(100, 400) : 0,
        changes(group.members().nodes().size()),
        Conditions.CrashPoint.NONE,
        Conditions.Comparison.NONE,
        lasting);
  }

  private Conditions.Group productionGroup() {
    boolean priorities = chance.oneIn(3);
    List<Configuration.Member> members =
        IntStream.rangeClosed(1, chance.pick(3, 3, 3, 3, 3, 3, 4, 5, 5, 5, 5, 7))
            .mapToObj(node -> voter(node, priorities ? chance.between(0, 2) : 0))
            .toList();
    Timing timing =
        chance.oneIn(4) ? Timing.DEFAULT.withLeases(Conditions.TICK_MICROS) : Timing.DEFAULT;
    Settings settings = Settings.DEFAULT.withTiming(timing);
    return new Conditions.Group(
        Configuration.ofMajorities(1, 0, members),
        chance.oneIn(4) ? settings.withLogBytesMax(chance.between(100L, 4_000L)) : settings);
  }

  private static Configuration.Member voter(int node, int priority) {
    return new Configuration.Member(
        node, Configuration.Role.VOTER, priority, new Incarnation(0, node), "");
  }

  /** Slow disks are the rarer case, because such a run takes many more ticks. */
  private Conditions.Lasting lasting() {
    boolean healsFirst = !chance.oneIn(4);
    int syncMillis =
        chance.oneIn(5) ? chance.pick(200, 200, 300, 500, 1_000, 2_000) : chance.pick(1, 1, 10, 50);
    int delayMillis = chance.oneIn(16) ? chance.pick(50, 150, 500) : 0;
    return new Conditions.Lasting(
        true,
        healsFirst,
        healsFirst && chance.oneIn(4),
        syncMillis * Conditions.MILLISECOND,
        delayMillis * Conditions.MILLISECOND,
        chance.oneIn(2));
  }

  private Conditions.Group group() {
    int members = chance.pick(1, 2, 3, 3, 3, 3, 3, 4, 5, 5, 5, 6, 7);
    int electing = chance.oneIn(5) ? chance.between(1, members) : members / 2 + 1;
    int deciding = electing == members / 2 + 1 ? electing : members - electing + 1;
    return new Conditions.Group(
        new Configuration(
            1,
            Configuration.ofMajorities(1, IntStream.rangeClosed(1, members).boxed().toList())
                .members(),
            0,
            new CountingQuorums(members, electing, deciding)),
        settings());
  }

  private Settings settings() {
    int windowCount = chance.pick(1, 2, 3, 4, 8, 32);
    long windowBytes = chance.oneIn(4) ? chance.between(400L, 2_000L) : ROOMY_BYTES;
    long batchBytes = chance.between(64L, Math.min(512L, windowBytes / 2));
    return new Settings(
        timing(),
        chance.between(48, 96),
        new Quota(chance.pick(1, 2, 4, 32), batchBytes),
        new Quota(chance.pick(1, 4, 64), ROOMY_BYTES),
        new Quota(windowCount, windowBytes),
        chance.pick(1, 300, 1_000, 1 << 20),
        new Quota(chance.pick(1, 2, 8, 64), chance.oneIn(3) ? 400L : ROOMY_BYTES),
        chance.pick(1, 300, 1_000, 1 << 20),
        chance.oneIn(2) ? chance.between(100L, 4_000L) : ROOMY_BYTES);
  }

  /**
   * With leases, election timeouts are longer than a lease, but not much, so that a new leader
   * appears soon after it ends.
   */
  private Timing timing() {
    boolean leases = chance.oneIn(4);
    int heartbeat = chance.between(1, 5);
    int electionMin = 2 * heartbeat + (leases ? chance.between(10, 60) : chance.between(1, 20));
    int electionMax = electionMin + chance.between(6, leases ? 12 : 40);
    int retry = chance.between(1, Math.min(10, electionMax));
    Timing timing = new Timing(heartbeat, electionMin, electionMax, retry, 0);
    return leases ? timing.withLeases(Conditions.TICK_MICROS) : timing;
  }

  private static boolean hasLeases(Timing timing) {
    return timing.heldMicros() > 0;
  }

  private Conditions.Wire wire() {
    return new Conditions.Wire(
        chance.pick(1, 100, 500, 2_000, 6_000),
        rate(3, 300_000),
        rate(3, 200_000),
        rate(3, 100_000),
        chance.between(5L, 120L) * Conditions.TICK,
        chance.oneIn(2),
        rate(2, MILLION));
  }

  private Conditions.Storage storage() {
    return new Conditions.Storage(
        chance.pick(1, 100, 1_000, 5_000), chance.pick(0, 100, 2_000), chance.oneIn(6));
  }

  /** With leases, clocks differ by no more than leases allow. */
  private Conditions.Shell shell(Timing timing) {
    boolean busy = chance.oneIn(4);
    int drift = hasLeases(timing) ? 10 : chance.pick(0, 10, 50);
    return new Conditions.Shell(
        busy ? 1_000 : chance.pick(0, 0, 50),
        busy ? 256 : chance.pick(1, 2, 8, 256),
        drift,
        chance.pick(0, 50, 3_000),
        rate(2, 500_000),
        rate(5, 3_000));
  }

  private Conditions.Load load(Timing timing) {
    return new Conditions.Load(
        chance.pick(1, 2, 4, 8, 20),
        chance.pick(1, 5, 20, 100) * Conditions.TICK,
        chance.between(2L, 3L * timing.electionTicksMax()) * Conditions.TICK,
        chance.pick(0, 100_000, 500_000, 900_000),
        chance.pick(0, 300_000, 800_000),
        rate(2, MILLION),
        OPERATIONS_MAX);
  }

  /** With leases, suspended and silenced leaders are frequent, as they are the danger. */
  private Conditions.Faults faults(Timing timing) {
    boolean leases = hasLeases(timing);
    int suspension = every(2, 60);
    return new Conditions.Faults(
        every(2, 60),
        every(4, 150),
        every(2, 60),
        suspension,
        suspension == 0 ? every(3, 60) : 0,
        every(2, 40),
        every(leases ? 1 : 8, 2 * timing.electionTicksMax()),
        every(3, 100),
        every(2, 60),
        every(4, 120),
        every(4, 60),
        every(4, 60),
        chance.pick(5, 60, 200),
        chance.oneIn(3));
  }

  private Conditions.Changes changes(int members) {
    int change = every(4, 30);
    return new Conditions.Changes(
        change == 0 ? 0 : Math.min(chance.between(0, 3), NODES_MAX - members),
        change,
        change == 0 ? 0 : every(2, 60),
        every(change == 0 ? 6 : 2, 30),
        chance.oneIn(4));
  }

  private Conditions.CrashPoint crashPoint() {
    return chance.oneIn(4)
        ? new Conditions.CrashPoint(
            chance.between(1, 2_000), chance.between(0, 2), chance.between(0, 20))
        : Conditions.CrashPoint.NONE;
  }

  /**
   * A chance: in one of {@code runs} runs up to {@code most} per million, otherwise low and mostly
   * 0.
   */
  private int rate(int runs, int most) {
    if (chance.oneIn(runs)) {
      return chance.between(1, most);
    }
    return chance.oneIn(3) ? chance.between(1, most / 20) : 0;
  }

  /**
   * The mean time between faults: 0 (never) except in one of {@code runs} runs, and then at least
   * {@code least} ticks.
   */
  private int every(int runs, int least) {
    return chance.oneIn(runs) ? chance.pick(List.of(least, least * 2, least * 5)) : 0;
  }
}
