package dev.ordinal.chaos.fault;

import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.cluster.Machine;
import dev.ordinal.chaos.cluster.ProcessCluster;
import dev.ordinal.client.admin.MemberList;
import dev.ordinal.local.ReplicaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Snapshots of a running replica's disk, as of a virtual machine. They need a process cluster. */
final class CopiedDisks {
  /**
   * All replicas see this many commits after the snapshot. A more recent one may be undetectable.
   */
  private static final long ORDERS = 200;

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private CopiedDisks() {}

  static List<Fault> all() {
    return List.of(
        new Fault(
            "reverted-disk",
            "a follower reverts to a snapshot while the only node with newer data is down",
            false,
            CopiedDisks::revert),
        Fault.lasting(
            "clone", "a snapshot of a follower runs beside its original", CopiedDisks::startClone));
  }

  private static Harm revert(FaultScene scene) throws IOException {
    Machine forgetful = scene.follower();
    Path snapshot = snapshot(forgetful);
    scene.awaitHealthy();
    scene.awaitOrders(scene.leader(), ORDERS);
    return DoubleFaults.restoreOldDisk(scene, forgetful, snapshot);
  }

  private static Harm startClone(FaultScene scene) throws IOException {
    Machine original = scene.follower();
    String incarnation = incarnation(scene, original);
    ReplicaProcess clone =
        ((ProcessCluster) scene.cluster()).startClone(original.node(), snapshot(original));
    try {
      await("the clone of node %d to start".formatted(original.node()))
          .atMost(PATIENCE)
          .until(() -> !clone.isRunning() || serves(clone));
    } catch (RuntimeException failed) {
      clone.kill();
      throw failed;
    }
    return new Harm(
        "started a clone of node " + original.node(),
        () -> {
          clone.kill();
          scene.awaitHealthy();
          if (!incarnation(scene, original).equals(incarnation)) {
            throw new IllegalStateException(
                "node %d lost its log and its vote because of its clone"
                    .formatted(original.node()));
          }
          return serves(clone);
        });
  }

  /** It changes if the member has to join again. */
  private static String incarnation(FaultScene scene, Machine machine) {
    return scene.list().members().stream()
        .filter(member -> member.node() == machine.node())
        .map(MemberList.Member::incarnation)
        .collect(Collectors.joining());
  }

  private static boolean serves(ReplicaProcess clone) throws IOException {
    return Files.readString(clone.output()).contains("StoreServer: serving");
  }

  /** Copies the disk of {@code machine} into a new folder, without a restart. */
  private static Path snapshot(Machine machine) throws IOException {
    Path disk = machine.disk();
    Path copy =
        Files.createTempDirectory(disk.resolveSibling(""), "snapshot-").resolve(disk.getFileName());
    machine.pause();
    try {
      DiskFaults.copyDisk(machine, copy);
    } finally {
      machine.resume();
    }
    return copy;
  }
}
