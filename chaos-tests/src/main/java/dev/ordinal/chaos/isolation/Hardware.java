package dev.ordinal.chaos.isolation;

import static dev.ordinal.chaos.isolation.Time.MILLISECOND;

import dev.ordinal.consensus.core.Quota;
import dev.ordinal.consensus.core.Settings;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.server.backlog.Work;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The machines of one run, none of which has a fault.
 *
 * @param slowdown the true cost of work as a multiple of its nominal cost
 * @param followerPercents for each node, its time for a slot in percent of the leader's
 * @param sync how long a sync takes at most
 * @param delay how long a message between replicas takes at most
 * @param isSteady whether those two always take their longest
 * @param byteNanos how long a disk takes for one byte
 */
record Hardware(
    int slowdown,
    List<Integer> followerPercents,
    long sync,
    long delay,
    boolean isSteady,
    int byteNanos) {
  /** A byte in the simulated log stands for this many, which saves memory and hashing. */
  static final int BYTE_SCALE = 128;

  static Hardware draw(Chance chance) {
    return new Hardware(
        chance.pick(3, 5, 10, 20),
        IntStream.range(0, chance.pick(3, 3, 3, 5))
            .mapToObj(_ -> chance.pick(100, 105, 110, 120))
            .toList(),
        chance.pick(1, 1, 2, 10, 50) * MILLISECOND,
        chance.pick(1, 1, 10, 100, 400) * MILLISECOND / 10,
        chance.oneIn(2),
        chance.pick(10, 20, 50));
  }

  /** The same, with a leader that gets only a tenth of the processor time of its followers. */
  Hardware withThrottledLeader() {
    List<Integer> quick = Collections.nCopies(followerPercents.size(), 10);
    return new Hardware(slowdown, quick, sync, delay, isSteady, byteNanos);
  }

  /** The time of a commit on an idle store: a round trip, and a sync that waits for another. */
  long latency() {
    return 2 * sync + 2 * delay;
  }

  /**
   * Whether {@code node}, as a follower, must stay in step. A slower one may have to catch up, and
   * over a long link that is slower than a load of large values.
   */
  boolean keepsUp(int node) {
    return followerPercents.get(node - 1) <= 100 || delay < 10 * MILLISECOND;
  }

  /** The least time between two such proposals that the slowest replica and its disk allow. */
  long periodOf(Work work, long cost) {
    Quota slot = Settings.DEFAULT.batch();
    long inOneSlot = Math.min(slot.countMax() / work.commands(), slot.bytesMax() / work.bytes());
    long disk = (isSteady ? sync : sync / 2) / Math.max(1, inOneSlot) + work.bytes() * byteNanos;
    int percent = Math.max(100, Collections.max(followerPercents));
    return Math.max(cost * percent / 100, disk);
  }

  /** A world of these machines, whose clients submit for {@code duration}. */
  Conditions conditions(long duration) {
    List<Integer> nodes = IntStream.rangeClosed(1, followerPercents.size()).boxed().toList();
    return new Conditions(
        new Conditions.Group(Configuration.ofMajorities(1, nodes), scaled(Settings.DEFAULT)),
        new Conditions.Wire(Time.moments(delay), 0, 0, 0, 0, true, 0),
        new Conditions.Storage(Time.moments(sync), 0, false),
        // A turn takes all waiting events, so that a group of proposals stays together.
        new Conditions.Shell(1, Integer.MAX_VALUE - 1, 0, 0, 50_000, 0),
        new Conditions.Load(0, 0, 0, 0, 0, 0, 0),
        // No faults. The last number is only the period at which dead processes are restarted.
        new Conditions.Faults(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 100, false),
        Math.toIntExact(Time.moments(duration) / Conditions.TICK),
        new Conditions.Changes(0, 0, 0, 0, false),
        new Conditions.CrashPoint(0, 0, 0),
        new Conditions.Comparison(isSteady, 0),
        new Conditions.Lasting(false, false, false, 0, 0, false));
  }

  private static Settings scaled(Settings real) {
    return new Settings(
        real.timing(),
        real.commandBytesMax() / BYTE_SCALE,
        scaled(real.batch()),
        scaled(real.queue()),
        scaled(real.window()),
        real.recentBytesMax() / BYTE_SCALE,
        scaled(real.pipeline()),
        real.unappliedBytesMax() / BYTE_SCALE,
        real.logBytesMax() / BYTE_SCALE);
  }

  private static Quota scaled(Quota real) {
    return new Quota(real.countMax(), real.bytesMax() / BYTE_SCALE);
  }

  @Override
  public String toString() {
    return "%d replicas, slowdown %d, sync %d ms, round trip %d ms"
        .formatted(followerPercents.size(), slowdown, sync / MILLISECOND, 2 * delay / MILLISECOND);
  }
}
