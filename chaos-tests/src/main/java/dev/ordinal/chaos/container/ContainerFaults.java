package dev.ordinal.chaos.container;

import dev.ordinal.chaos.cluster.Machine;
import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.chaos.fault.FaultScene;
import dev.ordinal.chaos.fault.Harm;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Faults that need machines with their own disks, addresses and limits. */
public final class ContainerFaults {
  private static final int LOST_PERCENT = 20;
  private static final int CPU_PERCENT = 5;

  private static final int CALLERS = 8;

  private ContainerFaults() {}

  /** The faults of a {@link ContainerCluster}. */
  public static List<Fault> all() {
    List<Fault> faults = new ArrayList<>(powerCuts());
    faults.add(
        new Fault(
            "lossy-network",
            "%d %% of all packets between replicas are lost".formatted(LOST_PERCENT),
            true,
            ContainerFaults::losePackets));
    faults.addAll(shortages());
    faults.add(
        new Fault(
            "move", "a follower restarts with another IP address", true, ContainerFaults::move));
    faults.addAll(ClockFaults.all());
    return faults;
  }

  /** {@code otherImage} is of another version. */
  public static Fault versions(String otherImage) {
    return new Fault(
        "versions",
        "the replicas change to another version one after the other, and back",
        true,
        scene -> changeVersions(scene, otherImage));
  }

  private static List<Fault> powerCuts() {
    return List.of(
        new Fault(
            "power-one",
            "a replica loses power, and with it all unsynced data",
            true,
            scene -> cutPower(scene.drawn().subList(0, 1))),
        new Fault(
            "power-majority",
            "a majority loses power at once",
            false,
            scene -> cutPower(scene.drawn().subList(0, scene.spare() + 1))),
        new Fault(
            "power-all",
            "all replicas lose power at once",
            false,
            scene -> cutPower(scene.drawn())));
  }

  private static List<Fault> shortages() {
    return List.of(
        new Fault(
            "little-cpu",
            "a follower has only 5 % of a CPU",
            true,
            scene -> starveOfCpu(machine(scene.follower()))),
        new Fault(
            "little-memory",
            "a follower cannot get more memory",
            true,
            scene -> starveOfMemory(machine(scene.follower()))),
        new Fault(
            "few-files",
            "a follower cannot open more files or connections",
            true,
            scene -> starveOfFiles(machine(scene.follower()))));
  }

  static ContainerMachine machine(Machine machine) {
    return (ContainerMachine) machine;
  }

  /** All disks first, so that a process that still runs for a moment can save nothing. */
  private static Harm cutPower(List<Machine> victims) throws IOException {
    for (Machine victim : victims) {
      machine(victim).cutPower();
    }
    victims.forEach(Machine::kill);
    return new Harm(
        "cut the power of " + FaultScene.names(victims),
        () -> {
          boolean lost = true;
          for (Machine victim : victims) {
            victim.start();
            lost &= machine(victim).hasLostWhatWasNotSynced();
          }
          return lost;
        });
  }

  private static Harm losePackets(FaultScene scene) {
    PacketNetwork network = (PacketNetwork) scene.cluster().network();
    return scene.disturbAll(
        "lost %d %% of all packets between replicas".formatted(LOST_PERCENT),
        (_, from, to) -> network.lose(from, to, LOST_PERCENT));
  }

  private static Harm starveOfCpu(ContainerMachine victim) {
    ContainerLimits limits = victim.limits();
    long before = limits.throttled();
    limits.limitCpu(CPU_PERCENT);
    return new Harm(
        "limited node %d to %d %% of a CPU".formatted(victim.node(), CPU_PERCENT),
        () -> {
          boolean bit = limits.throttled() > before;
          limits.limitCpu(0);
          return bit;
        });
  }

  /** The process loses its file cache, and ends at the latest when it grows. */
  private static Harm starveOfMemory(ContainerMachine victim) {
    victim.limits().exhaustMemory();
    return Harm.certain(
        "limited the memory of node %d to what it used".formatted(victim.node()),
        () -> {
          victim.limits().limitMemory(ContainerMachine.MEMORY_BYTES);
          victim.startIfItWaits();
        });
  }

  /** Those who call it now find nobody. */
  private static Harm starveOfFiles(ContainerMachine victim) throws IOException {
    long open;
    try (var files = Files.list(java.nio.file.Path.of("/proc/%d/fd".formatted(victim.pid())))) {
      open = files.count();
    }
    victim.limitFiles(open);
    for (int i = 0; i < CALLERS; i++) {
      new Socket(victim.ip(), Topology.CLIENTS).close();
    }
    return new Harm(
        "limited node %d to the %d files that it had open".formatted(victim.node(), open),
        () -> {
          boolean bit =
              Files.readString(victim.output(), StandardCharsets.UTF_8)
                  .contains("Too many open files");
          if (victim.isRunning()) {
            victim.kill();
          }
          victim.start();
          return bit;
        });
  }

  /** Its peers know it by name, and clients ask them. */
  private static Harm move(FaultScene scene) {
    ContainerMachine victim = machine(scene.follower());
    String before = victim.ip();
    victim.move();
    return new Harm(
        "moved node %d from %s to %s".formatted(victim.node(), before, victim.ip()),
        () -> !victim.ip().equals(before));
  }

  private static Harm changeVersions(FaultScene scene, String otherImage) {
    List<Machine> machines = scene.drawn();
    String image = machine(machines.getFirst()).body().image();
    changeImage(scene, machines, otherImage);
    return Harm.certain(
        "changed the version of " + FaultScene.names(machines),
        () -> changeImage(scene, machines, image));
  }

  private static void changeImage(FaultScene scene, List<Machine> machines, String image) {
    for (Machine one : machines) {
      machine(one).remake(machine(one).body().of(image));
      scene.awaitHealthy();
    }
  }
}
