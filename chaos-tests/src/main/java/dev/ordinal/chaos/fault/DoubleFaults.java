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
 * Two faults at the worst moment for each other. Nothing may be lost, though commits may stop for a
 * while.
 */
final class DoubleFaults {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /** So much is decided without those who will be asked for it. */
  private static final long ORDERS = 50;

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
            DoubleFaults::meetOldDisk));
  }

  /** A new leader could rely only on the answers of the followers about that write. */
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
        .until(() -> haveStruck(followers, before));
    leader.kill();
    followers.forEach(scene::awaitAnswer);
    return new Harm(
        "made %s lose a write, and killed node %d"
            .formatted(FaultScene.names(followers), leader.node()),
        () -> {
          followers.forEach(Machine::mend);
          leader.start();
          return haveStruck(followers, before);
        });
  }

  private static boolean haveStruck(List<Machine> machines, List<Long> before) {
    return IntStream.range(0, machines.size())
        .allMatch(i -> machines.get(i).struck() > before.get(i));
  }

  private static Harm meetOldDisk(FaultScene scene) throws IOException {
    Machine forgetful = scene.follower();
    return meetOldDisk(scene, forgetful, DiskFaults.backUp(forgetful));
  }

  /**
   * {@code forgetful} returns to {@code copy}, and so loses what it has committed in the smallest
   * majority. The rest of that majority is killed, and all other followers are behind.
   */
  static Harm meetOldDisk(FaultScene scene, Machine forgetful, Path copy) throws IOException {
    scene.awaitHealthy();
    if (scene.leader().node() == forgetful.node()) {
      MemberFaults.lead(scene, scene.follower());
    }
    Machine leader = scene.leader();
    List<Machine> behind =
        scene.followers().stream()
            .filter(each -> !each.equals(forgetful))
            .limit(scene.spare())
            .toList();
    List<Machine> ahead = scene.drawn().stream().filter(each -> !behind.contains(each)).toList();
    List<Machine> witnesses = ahead.stream().filter(each -> !each.equals(forgetful)).toList();
    scene.between(behind, ahead, NetworkFaults.both(new LinkState.Cut()));
    scene.awaitOrders(leader, ORDERS);
    DiskFaults.restore(forgetful, copy);
    witnesses.forEach(Machine::kill);
    // What the leader had sent is still under way to those who are behind: it gets lost.
    scene.between(behind, ahead, Network::reset);
    scene.cluster().network().heal();
    forgetful.start();
    scene.awaitAnswer(forgetful);
    return Harm.certain(
        "restored an old disk of node %d, and killed %s, which alone had newer data"
            .formatted(forgetful.node(), FaultScene.names(witnesses)),
        () -> witnesses.forEach(Machine::start));
  }
}
