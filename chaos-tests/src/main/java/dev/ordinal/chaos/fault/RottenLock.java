package dev.ordinal.chaos.fault;

import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.cluster.Machine;
import dev.ordinal.chaos.workload.Workload;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Damages a block with lock keys on the disk of a replica, which must then answer whether the locks
 * are held.
 */
final class RottenLock {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** The column family name that RocksDB writes into a table of current values. */
  private static final String NEWEST = "namenewest";

  /** The log message of a replica that rebuilds its state. */
  private static final String MENDED = "rebuilding the state";

  private RottenLock() {}

  static Harm strike(FaultScene scene) throws IOException {
    scene.nativeLoad().takeLocks();
    Machine victim = scene.follower();
    victim.stop();
    int flipped = flip(victim.disk().resolve("state"));
    long mended = mended(victim);
    victim.start();
    // It may have found the damage already, and be down.
    scene.awaitHealthy();
    MemberFaults.lead(scene, victim);
    scene.nativeLoad().takeLocks();
    return Harm.certain(
        "flipped a bit under locks in %d tables of node %d, and let it lead"
            .formatted(flipped, victim.node()),
        () ->
            await("node %d to notice".formatted(victim.node()))
                .atMost(PATIENCE)
                .until(() -> mended(victim) > mended));
  }

  /** Uses the second block with a lock: the first may also have other keys. */
  private static int flip(Path state) throws IOException {
    int flipped = 0;
    for (Path file : DiskFaults.filesUnder(state)) {
      String content = Files.readString(file, StandardCharsets.ISO_8859_1);
      int first = content.indexOf(Workload.LOCKS);
      int second = content.indexOf(Workload.LOCKS, first + 1);
      if (content.contains(NEWEST) && first >= 0 && second >= 0) {
        DiskFaults.flip(file, second);
        flipped++;
      }
    }
    return flipped;
  }

  private static long mended(Machine machine) throws IOException {
    return Files.readString(machine.output()).lines().filter(line -> line.contains(MENDED)).count();
  }
}
