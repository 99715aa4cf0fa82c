package dev.ordinal.server.quota;

import dev.ordinal.journal.settings.StoreSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * The disks of a store's members, as one replica knows them.
 *
 * <p>The smallest disk limits the store, so that its own data never ends a replica. A disk that
 * another program fills meanwhile is that member's fault, and limits the store only if no majority
 * has more space.
 *
 * @param reporting by node, the members that have reported lately; never empty
 * @param silent by node, the last reports of the other members. Their disks must hold the state
 *     when they return
 * @param voters the nodes that form majorities
 */
public record StoreDisks(
    Map<Integer, MemberDisk> reporting, Map<Integer, MemberDisk> silent, Set<Integer> voters) {
  /**
   * Space amplification: one byte of a command takes up to this many on disk. It is in the log, in
   * the journal and in the newest version, and needs space for one copy.
   */
  private static final long GROWTH = 4;

  /** Writes may overshoot the quota by this much, or they would slow down without reaching it. */
  private static final long OVERSHOOT_BYTES = 4L << 20;

  private static final double WARNING_SHARE = 0.8;

  private record Limit(long bytes, int node) {}

  /**
   * How full the store is.
   *
   * @param quotaSetting the replicated setting
   * @param before the last answer's level
   */
  public DiskSpace space(long quotaSetting, DiskSpace.Level before) {
    Limit disks = limit(MemberDisk::writeLimit);
    boolean isSet = quotaSetting != StoreSettings.AUTOMATIC_QUOTA && quotaSetting <= disks.bytes();
    long quota = isSet ? quotaSetting : Math.max(0, disks.bytes());
    long used = highest(MemberDisk::state);
    long unflushed = highest(MemberDisk::unflushed);
    DiskSpace.Room room =
        new DiskSpace.Room(
            (quota + OVERSHOOT_BYTES - used) / GROWTH - unflushed,
            (limit(MemberDisk::poolChangeLimit).bytes() - used) / GROWTH - unflushed,
            (limit(MemberDisk::deleteLimit).bytes() - used) / GROWTH - unflushed,
            reporting.values().stream().anyMatch(MemberDisk::compacting));
    return new DiskSpace(level(used, quota, before), used, quota, isSet ? 0 : disks.node(), room);
  }

  private static DiskSpace.Level level(long used, long quota, DiskSpace.Level before) {
    if (used >= quota
        || (before == DiskSpace.Level.FULL && used >= quota * DiskSpace.RESUME_SHARE)) {
      return DiskSpace.Level.FULL;
    }
    return used >= quota * WARNING_SHARE ? DiskSpace.Level.NEARLY_FULL : DiskSpace.Level.OK;
  }

  private long highest(ToLongFunction<MemberDisk> figure) {
    return reporting.values().stream().mapToLong(figure).max().orElseThrow();
  }

  private Limit limit(ToLongFunction<MemberDisk> of) {
    List<Limit> limits = new ArrayList<>();
    List<Limit> ofVoters = new ArrayList<>();
    reporting.forEach((node, disk) -> {
      limits.add(new Limit(of.applyAsLong(disk.isCrowdedOut() ? disk.alone() : disk), node));
      if (voters.contains(node)) {
        ofVoters.add(new Limit(of.applyAsLong(disk), node));
      }
    });
    silent.forEach((node, disk) -> limits.add(new Limit(of.applyAsLong(disk.alone()), node)));
    Comparator<Limit> smallestFirst =
        Comparator.comparingLong(Limit::bytes).thenComparingInt(Limit::node);
    ofVoters.stream()
        .sorted(smallestFirst.reversed())
        .limit(voters.size() / 2 + 1L)
        .forEach(limits::add);
    return Collections.min(limits, smallestFirst);
  }
}
