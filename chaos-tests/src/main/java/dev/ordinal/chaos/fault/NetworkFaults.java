package dev.ordinal.chaos.fault;

import dev.ordinal.chaos.cluster.LinkState;
import dev.ordinal.chaos.cluster.Machine;
import dev.ordinal.chaos.cluster.Network;
import dev.ordinal.chaos.cluster.Network.Change;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Connections that are cut, slow, limited or broken. */
final class NetworkFaults {
  static final LinkState CUT = new LinkState.Cut();
  private static final LinkState SLOW =
      new LinkState.Slow(Duration.ofMillis(40), Duration.ofMillis(40));
  private static final LinkState NARROW = new LinkState.Narrow(64 << 10);
  private static final Duration FLAP = Duration.ofMillis(700);

  private NetworkFaults() {}

  static List<Fault> all() {
    return Stream.concat(cuts().stream(), breaks().stream()).toList();
  }

  private static List<Fault> cuts() {
    return List.of(
        new Fault(
            "cut-leader",
            "the leader and its followers are disconnected; clients reach all of them",
            true,
            scene -> toPeers(scene, scene.leader(), "cut off", both(CUT))),
        new Fault(
            "cut-follower",
            "a follower is disconnected from all other replicas",
            true,
            scene -> toPeers(scene, scene.follower(), "cut off", both(CUT))),
        new Fault(
            "deaf-leader",
            "the leader can send to the other replicas, but receives nothing from them",
            true,
            scene -> toPeers(scene, scene.leader(), "made deaf", inward(CUT))),
        new Fault(
            "mute-leader",
            "the leader receives from the other replicas, but cannot send to them",
            true,
            scene -> toPeers(scene, scene.leader(), "made mute", outward(CUT))),
        new Fault(
            "cut-all",
            "all replicas are disconnected from each other",
            false,
            scene -> scene.disturbAll("disconnected all replicas from each other", both(CUT))));
  }

  /** The faults for networks that can delay bytes. */
  static List<Fault> delays() {
    return List.of(
        new Fault(
            "slow-network",
            "the network between replicas has 40 to 80 ms latency",
            true,
            scene -> scene.disturbAll("slowed the network between replicas", both(SLOW))),
        new Fault(
            "slow-follower",
            "the network of a follower has 40 to 80 ms latency",
            true,
            scene -> toPeers(scene, scene.follower(), "slowed", both(SLOW))),
        new Fault(
            "narrow-leader",
            "the leader can send only 64 KiB/s to each follower",
            true,
            scene -> toPeers(scene, scene.leader(), "narrowed", outward(NARROW))));
  }

  private static List<Fault> breaks() {
    return List.of(
        new Fault(
            "flapping-leader",
            "the leader is disconnected and reconnected every 700 ms",
            false,
            scene -> flap(scene, scene.leader())),
        new Fault(
            "break-connections",
            "all connections between replicas are broken at once",
            true,
            scene -> scene.disturbAll("broke all connections between replicas", Network::reset)),
        new Fault(
            "hide-leader",
            "clients cannot reach the leader, but its followers can",
            false,
            NetworkFaults::hideLeader));
  }

  static Change inward(LinkState state) {
    return (network, victim, other) -> network.set(other, victim, state);
  }

  static Change outward(LinkState state) {
    return (network, victim, other) -> network.set(victim, other, state);
  }

  static Change both(LinkState state) {
    return (network, victim, other) -> {
      network.set(victim, other, state);
      network.set(other, victim, state);
    };
  }

  static Harm toPeers(FaultScene scene, Machine victim, String verb, Change change) {
    return scene.disturb(verb + " node " + victim.node(), () -> apply(scene, victim, change));
  }

  private static void apply(FaultScene scene, Machine victim, Change change) {
    scene.between(List.of(victim), scene.cluster().machines(), change);
  }

  private static Harm hideLeader(FaultScene scene) {
    int leader = scene.leader().node();
    return scene.disturb(
        "hid node " + leader + " from clients",
        () -> both(CUT).apply(scene.cluster().network(), Network.CLIENTS, leader));
  }

  private static Harm flap(FaultScene scene, Machine victim) {
    Network network = scene.cluster().network();
    long before = network.harmed();
    Thread flapping =
        Thread.ofVirtual()
            .start(() -> {
              try {
                while (true) {
                  apply(scene, victim, both(CUT));
                  Thread.sleep(FLAP);
                  network.heal();
                  Thread.sleep(FLAP);
                }
              } catch (InterruptedException mended) {
                network.heal();
              }
            });
    return new Harm(
        "disconnected node %d repeatedly".formatted(victim.node()),
        () -> {
          flapping.interrupt();
          flapping.join();
          return network.harmed() > before;
        });
  }
}
