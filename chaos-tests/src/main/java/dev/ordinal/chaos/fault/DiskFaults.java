package dev.ordinal.chaos.fault;

import dev.ordinal.chaos.cluster.DiskFault;
import dev.ordinal.chaos.cluster.DiskWrite;
import dev.ordinal.chaos.cluster.Machine;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Disks that fail, are damaged or are lost. Only one at a time: the others hold all acknowledged
 * data, so that any loss is an error of the store.
 */
final class DiskFaults {
  private DiskFaults() {}

  static List<Fault> all() {
    return List.of(
        rot("rot-log", "the log", Path.of("log", "db"), ".log"),
        rot("rot-tables", "the tables of the state", Path.of("state"), ".sst"),
        rot("rot-manifest", "the list of the state's tables", Path.of("state"), "MANIFEST"),
        hurt("full-disk", "the disk of a follower is full", DiskFault.FULL, DiskWrite.LOG),
        hurt(
            "full-state",
            "the disk is full when a follower writes its state",
            DiskFault.FULL,
            DiskWrite.STATE),
        hurt(
            "slow-disk",
            "each write to the log of a follower takes 300 ms longer",
            DiskFault.SLOW,
            DiskWrite.LOG),
        hurt(
            "failing-write",
            "one write of a follower fails",
            DiskFault.FAILED_WRITE,
            DiskWrite.LOG),
        hurt("failing-sync", "one sync of a follower fails", DiskFault.FAILED_SYNC, DiskWrite.LOG),
        hurt(
            "die-writing",
            "a follower dies just before a write",
            DiskFault.DEATH_BEFORE,
            DiskWrite.LOG),
        hurt(
            "die-written",
            "a follower dies just after a write",
            DiskFault.DEATH_AFTER,
            DiskWrite.LOG),
        new Fault(
            "lose-disk",
            "a follower crashes and restarts with an empty disk",
            true,
            DiskFaults::loseDisk),
        new Fault(
            "old-disk",
            "a follower restarts with an old copy of its disk",
            true,
            DiskFaults::bringBackAnOldCopy),
        new Fault(
            "rot-lock",
            "the next leader has a damaged block in its state, with keys of held locks",
            true,
            RottenLock::strike));
  }

  /** Kills at each step that takes applied slots to the disk. */
  static List<Fault> ofCheckpoints() {
    return List.of(
        hurt("die-saved", "a follower dies after a save", DiskFault.DEATH_AFTER, DiskWrite.STATE),
        hurt(
            "die-superseded",
            "a follower dies between the two steps of a checkpoint",
            DiskFault.DEATH_AFTER,
            DiskWrite.STATE_SUPERSEDED),
        hurt(
            "die-checkpointed",
            "a follower dies after a checkpoint",
            DiskFault.DEATH_AFTER,
            DiskWrite.STATE_NEWEST),
        hurt(
            "die-flushing",
            "a follower dies while it flushes a checkpoint",
            DiskFault.DEATH_DURING,
            DiskWrite.STATE_FLUSH));
  }

  private static Fault rot(String name, String what, Path folder, String kind) {
    return new Fault(
        name,
        "a bit is flipped in %s of a follower".formatted(what),
        true,
        scene -> {
          Machine victim = scene.follower();
          victim.stop();
          int flipped = flip(victim.disk().resolve(folder), kind);
          return new Harm(
              "flipped a bit in %d files of %s of node %d".formatted(flipped, what, victim.node()),
              () -> {
                victim.start();
                return flipped > 0;
              });
        });
  }

  private static Fault hurt(String name, String description, DiskFault fault, DiskWrite write) {
    return new Fault(
        name,
        description,
        true,
        scene -> {
          Machine victim = scene.follower();
          long before = victim.struck();
          victim.hurt(fault, write);
          scene.awaitStrike(victim, before);
          return Harm.certain(
              "let the disk of node %d fail: %s".formatted(victim.node(), description),
              victim::mend);
        });
  }

  private static Harm loseDisk(FaultScene scene) throws IOException {
    String store = scene.identity();
    Machine victim = scene.follower();
    victim.kill();
    Folders.delete(victim.disk());
    return Harm.certain("emptied the disk of node " + victim.node(), () -> victim.startAnew(store));
  }

  /** The restored disk lacks everything acknowledged during the fault. */
  private static Harm bringBackAnOldCopy(FaultScene scene) throws IOException {
    Machine victim = scene.follower();
    Path copy = backUp(victim);
    return new Harm(
        "restored an old copy of the disk of node " + victim.node(),
        () -> {
          restore(victim, copy);
          victim.start();
          return true;
        });
  }

  /** Flips one bit in the middle of each file of that kind; returns the number of files. */
  private static int flip(Path folder, String kind) throws IOException {
    int flipped = 0;
    for (Path file : filesUnder(folder)) {
      long bytes = Files.size(file);
      if (bytes > 0 && file.getFileName().toString().contains(kind)) {
        flip(file, bytes / 2);
        flipped++;
      }
    }
    return flipped;
  }

  static void flip(Path file, long at) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[Math.toIntExact(at)] ^= 4;
    Files.write(file, bytes);
  }

  static List<Path> filesUnder(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  /** Stops {@code machine} for as long as it takes to copy its disk; returns the copy. */
  static Path backUp(Machine machine) throws IOException {
    machine.stop();
    Path copy = machine.disk().resolveSibling("old-disk-" + machine.node());
    copyDisk(machine, copy);
    machine.start();
    return copy;
  }

  static void copyDisk(Machine machine, Path copy) throws IOException {
    try (Stream<Path> all = Files.walk(machine.disk())) {
      for (Path path : all.toList()) {
        Files.copy(path, copy.resolve(machine.disk().relativize(path)));
      }
    }
  }

  /** Kills {@code machine}, and puts {@code copy} in the place of its disk. */
  static void restore(Machine machine, Path copy) throws IOException {
    machine.kill();
    Folders.delete(machine.disk());
    Files.move(copy, machine.disk());
  }
}
