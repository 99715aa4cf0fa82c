package dev.ordinal.backup.save;

import dev.ordinal.backup.error.BackupException;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.common.Backoff;
import java.time.Duration;

/** Which failures are worth another attempt, and when. */
final class Retries {
  /** Each attempt goes to the next replica, so this many reach all of the largest usual store. */
  static final int REPLICAS_MAX = 7;

  /** Seven attempts outlast an outage of at least three seconds. */
  private static final Backoff BACKOFF =
      new Backoff(Duration.ofMillis(100), Duration.ofMillis(3_200));

  private Retries() {}

  /** Whether to try again. Any failure of a destination can pass, even a denial. */
  static boolean mayPass(RuntimeException failure) {
    return switch (failure) {
      // Even an unknown call can pass: during an upgrade, another replica knows it.
      case OrdinalException store -> store.kind() != OrdinalException.Kind.REFUSED;
      case BackupException backup -> backup.kind() != BackupException.Kind.CONFLICT;
      default -> false;
    };
  }

  static void pause(int failures) throws InterruptedException {
    Thread.sleep(BACKOFF.delay(failures));
  }

  /** Runs a step that a backup can do without: a hold expires, and leftovers are pruned. */
  static void ifPossible(Runnable step) {
    try {
      step.run();
    } catch (OrdinalException | BackupException _) {
      // The caller's result or failure matters more.
    }
  }
}
