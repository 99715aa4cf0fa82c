package dev.ordinal.chaos.fault;

import static dev.ordinal.chaos.fault.NetworkFaults.CUT;
import static dev.ordinal.chaos.fault.NetworkFaults.both;
import static dev.ordinal.chaos.fault.NetworkFaults.inward;
import static dev.ordinal.chaos.fault.NetworkFaults.outward;

import dev.ordinal.chaos.cluster.DiskFault;
import dev.ordinal.chaos.cluster.DiskWrite;
import dev.ordinal.chaos.cluster.LinkState;
import dev.ordinal.chaos.cluster.Machine;
import dev.ordinal.chaos.cluster.Network;
import dev.ordinal.client.admin.MemberChange;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Faults that leave a healthy majority, and stay until the store has worked around them. */
final class LastingFaults {
  /** Heartbeats are smaller, and many entries of the load are larger. */
  private static final LinkState SMALL_ONLY = new LinkState.SmallOnly(400);

  private LastingFaults() {}

  static List<Fault> all() {
    return Stream.of(ofDisks(), ofLinks(), ofProcesses()).flatMap(List::stream).toList();
  }

  private static List<Fault> ofDisks() {
    return List.of(
        Fault.lasting(
            "slow-disks",
            "each write to any log takes 300 ms longer, and the leader is killed",
            LastingFaults::slowDisks),
        Fault.lasting("hung-leader", "the leader's disk hangs", LastingFaults::hangLeader),
        Fault.lasting("hung-follower", "a follower's disk hangs", scene -> hang(scene.follower())),
        Fault.lasting(
            "hung-preferred",
            "the disk of the voter with the highest priority hangs",
            scene -> preferLeader(scene, LastingFaults::hangLeader)));
  }

  private static List<Fault> ofLinks() {
    return List.of(
        Fault.lasting(
            "broken-link",
            "the link between the leader and one follower is broken",
            scene -> toFollower(scene, "broke the link between node %d and node %d", both(CUT))),
        Fault.lasting(
            "one-way-link",
            "the leader cannot send to one follower, but receives from it",
            scene -> toFollower(scene, "broke the link from node %d to node %d", outward(CUT))),
        Fault.lasting(
            "stranded-leader",
            "the leader stays disconnected from the other replicas; clients reach all of them",
            scene -> NetworkFaults.toPeers(scene, scene.leader(), "cut off", both(CUT))),
        Fault.lasting(
            "deaf-preferred",
            "the voter with the highest priority receives nothing from the other replicas",
            scene -> preferLeader(scene, LastingFaults::deafenLeader)));
  }

  private static List<Fault> ofProcesses() {
    return List.of(
        Fault.lasting(
            "frozen-follower",
            "a follower's process stays paused, with its connections open",
            scene -> ProcessFaults.pause(scene.follower())),
        Fault.lasting(
            "blocked-log",
            "no replica can write to standard error, and the leader is killed",
            LastingFaults::blockLogs));
  }

  /** The faults for networks that can lose messages by their size. */
  static List<Fault> ofSize() {
    return List.of(
        Fault.lasting(
            "mtu-leader",
            "only small messages pass between the leader and the other replicas",
            LastingFaults::limitLeader),
        Fault.lasting(
            "mtu-follower",
            "only small messages pass between a follower and the other replicas",
            scene -> limit(scene, scene.follower())),
        Fault.lasting(
            "mtu-preferred",
            "only small messages pass between the voter with the highest priority and the others",
            scene -> preferLeader(scene, LastingFaults::limitLeader)));
  }

  private static Harm slowDisks(FaultScene scene) {
    Machine leader = scene.leader();
    Harm slow = hurt(scene.cluster().machines(), DiskFault.SLOW, DiskWrite.LOG, "slowed the disk");
    return slow.and(ProcessFaults.kill(List.of(leader)));
  }

  private static Harm blockLogs(FaultScene scene) {
    Machine leader = scene.leader();
    Harm blocked = hurt(scene.followers(), DiskFault.HUNG, DiskWrite.OUTPUT, "blocked the output");
    return blocked.and(ProcessFaults.kill(List.of(leader)));
  }

  private static Harm hangLeader(FaultScene scene) {
    return hang(scene.leader());
  }

  private static Harm hang(Machine victim) {
    return hurt(List.of(victim), DiskFault.HUNG, DiskWrite.LOG, "hung the disk");
  }

  private static Harm hurt(List<Machine> victims, DiskFault fault, DiskWrite write, String what) {
    long before = strikes(victims);
    victims.forEach(victim -> victim.hurt(fault, write));
    return new Harm(
        what + " of " + FaultScene.names(victims),
        () -> {
          victims.forEach(Machine::mend);
          return strikes(victims) > before;
        });
  }

  private static long strikes(List<Machine> machines) {
    return machines.stream().mapToLong(Machine::struck).sum();
  }

  private static Harm toFollower(FaultScene scene, String what, Network.Change change) {
    int leader = scene.leader().node();
    int follower = scene.follower().node();
    return scene.disturb(
        what.formatted(leader, follower),
        () -> change.apply(scene.cluster().network(), leader, follower));
  }

  private static Harm deafenLeader(FaultScene scene) {
    return NetworkFaults.toPeers(scene, scene.leader(), "made deaf", inward(CUT));
  }

  private static Harm limitLeader(FaultScene scene) {
    return limit(scene, scene.leader());
  }

  private static Harm limit(FaultScene scene, Machine victim) {
    return NetworkFaults.toPeers(scene, victim, "blocked large messages of", both(SMALL_ONLY));
  }

  /** Its successor must not hand the leadership back to a voter that cannot lead. */
  private static Harm preferLeader(FaultScene scene, Fault.Strike strike)
      throws IOException, InterruptedException {
    int node = scene.leader().node();
    MemberFaults.change(scene, new MemberChange.SetPriority(node, 1));
    Harm preferred =
        Harm.certain(
            "gave node %d the highest priority".formatted(node),
            () -> MemberFaults.change(scene, new MemberChange.SetPriority(node, 0)));
    return preferred.and(strike.on(scene));
  }
}
