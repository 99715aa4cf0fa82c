package dev.ordinal.server.disk;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.proto.peer.v1.DiskReport;
import dev.ordinal.server.quota.MemberDisk;
import dev.ordinal.server.quota.StoreDisks;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The last report of each member about its disk. Safe for use by several threads. */
public final class DiskReports {
  /** A member that has not reported for this long counts as silent. */
  private static final Duration FRESH = Duration.ofSeconds(3);

  private final Map<Integer, Heard> byNode = new ConcurrentHashMap<>();

  private record Heard(MemberDisk disk, boolean isFull, long nanos) {
    boolean isFresh(long nowNanos) {
      return nowNanos - nanos < FRESH.toNanos();
    }
  }

  /** Never blocks. */
  public void heard(int node, DiskReport report) {
    MemberDisk disk =
        new MemberDisk(
            report.getSize(),
            report.getFree(),
            report.getState(),
            report.getLog(),
            report.getLive(),
            report.getUnflushed(),
            report.getCompacting());
    byNode.put(node, new Heard(disk, report.getFull(), System.nanoTime()));
  }

  /**
   * Whether another member counts the store as full. Just below the quota, only those do that saw
   * it reach the quota.
   */
  boolean isFullElsewhere() {
    long now = System.nanoTime();
    return byNode.values().stream().anyMatch(heard -> heard.isFull() && heard.isFresh(now));
  }

  static DiskReport toReport(MemberDisk disk, boolean isFull) {
    return DiskReport.newBuilder()
        .setSize(disk.size())
        .setFree(disk.free())
        .setState(disk.state())
        .setLog(disk.log())
        .setLive(disk.live())
        .setUnflushed(disk.unflushed())
        .setCompacting(disk.compacting())
        .setFull(isFull)
        .build();
  }

  /** The disks of {@code members}, and that of this replica. Forgets the reports of other nodes. */
  StoreDisks of(Configuration members, int self, MemberDisk own) {
    byNode.keySet().retainAll(members.nodes());
    Map<Integer, MemberDisk> reporting = new HashMap<>();
    Map<Integer, MemberDisk> silent = new HashMap<>();
    long now = System.nanoTime();
    byNode.forEach(
        (node, heard) -> (heard.isFresh(now) ? reporting : silent).put(node, heard.disk()));
    reporting.put(self, own);
    return new StoreDisks(reporting, silent, Set.copyOf(members.voters()));
  }
}
