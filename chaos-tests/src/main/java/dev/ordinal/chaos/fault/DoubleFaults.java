package dev.ordinal.chaos.fault;

import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.cluster.DiskFault;
import dev.ordinal.chaos.cluster.DiskWrite;
import dev.ordinal.chaos.cluster.LinkState;
import dev.ordinal.chaos.cluster.Machine;
import dev.ordinal.chaos.cluster.Network;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Pairs of faults that are timed to endanger committed data. Commits may pause, but none may be
 * lost.
 */
final class DoubleFaults {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final long COMMITS_MISSED_BY_CUT_FOLLOWERS = 50;

  private DoubleFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault(
            "unwritten",
            "all followers lose a write, and the leader restarts last",
            false,
            DoubleFaults::loseWrites),
        new Fault(
            "old-majority",
            "a follower restarts with an old disk while the only node with newer data is down",
            false,
            DoubleFaults::restoreOldDisk));
  }

  /** The next leader is elected by the followers alone, none of which stored the write. */
  private static Harm loseWrites(FaultScene scene) {
    Machine leader = scene.leader();
    List<Machine> followers = scene.followers();
    DiskFault fault =
        scene.random().nextBoolean() ? DiskFault.DEATH_BEFORE : DiskFault.FAILED_WRITE;
    List<Long> before = followers.stream().map(Machine::struck).toList();
    followers.forEach(follower -> follower.hurt(fault, DiskWrite.LOG));
    await("a lost write on all followers")
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> allLostAWrite(followers, before));
    leader.kill();
    followers.forEach(scene::awaitAnswer);
    return new Harm(
        "made %s lose a write, and killed node %d"
            .formatted(FaultScene.names(followers), leader.node()),
        () -> {
          followers.forEach(Machine::mend);
          leader.start();
          return allLostAWrite(followers, before);
        });
  }

  private static boolean allLostAWrite(List<Machine> machines, List<Long> before) {
    return IntStream.range(0, machines.size())
        .allMatch(i -> machines.get(i).struck() > before.get(i));
  }

  private static Harm restoreOldDisk(FaultScene scene) throws IOException {
    Machine restored = scene.follower();
    return restoreOldDisk(scene, restored, DiskFaults.backUp(restored));
  }

  /**
   * Cuts off as many followers as a majority can spare, and lets that majority commit. Then {@code
   * restored} gets its old disk {@code copy} back, and the rest of the majority is killed. The
   * running nodes form a majority in which nobody has the commits.
   */
  static Harm restoreOldDisk(FaultScene scene, Machine restored, Path copy) throws IOException {
    scene.awaitHealthy();
    if (scene.leader().node() == restored.node()) {
      MemberFaults.lead(scene, scene.follower());
    }
    Machine leader = scene.leader();
    List<Machine> cutOff =
        scene.followers().stream()
            .filter(each -> !each.equals(restored))
            .limit(scene.spare())
            .toList();
    List<Machine> majority = scene.drawn().stream().filter(each -> !cutOff.contains(each)).toList();
    List<Machine> upToDate = majority.stream().filter(each -> !each.equals(restored)).toList();
    scene.between(cutOff, majority, NetworkFaults.both(new LinkState.Cut()));
    scene.awaitOrders(leader, COMMITS_MISSED_BY_CUT_FOLLOWERS);
    DiskFaults.restore(restored, copy);
    upToDate.forEach(Machine::kill);
    // Drops the messages that are still queued for the cut-off followers.
    scene.between(cutOff, majority, Network::reset);
    scene.cluster().network().heal();
    restored.start();
    scene.awaitAnswer(restored);
    return Harm.certain(
        "restored an old disk of node %d, and killed %s, which alone had newer data"
            .formatted(restored.node(), FaultScene.names(upToDate)),
        () -> upToDate.forEach(Machine::start));
  }
}
