package dev.ordinal.server.data;

import dev.ordinal.consensus.driver.StateMismatch;
import dev.ordinal.consensus.log.LogFailure;
import dev.ordinal.journal.store.StorageFailure;
import org.jspecify.annotations.Nullable;

/** The parts of a data directory that can be damaged independently. */
public enum Part {
  /** It holds the node's votes. After damage, the node must not vote with this disk again. */
  LOG,
  /** It can be rebuilt from the log, or from another replica's snapshot. */
  STATE;

  /**
   * The part to repair after {@code failure}; null if there is none. Corruption needs a repair. An
   * I/O error does not, because it may be transient.
   */
  public static @Nullable Part damagedBy(Throwable failure) {
    return switch (failure) {
      case Damage damage -> damage.part();
      case StateMismatch mismatch -> mismatch.lost() == StateMismatch.Lost.LOG ? LOG : STATE;
      case LogFailure log -> log.kind() == LogFailure.Kind.CORRUPT ? LOG : null;
      case StorageFailure state -> state.kind() == StorageFailure.Kind.CORRUPT ? STATE : null;
      default -> null;
    };
  }
}
