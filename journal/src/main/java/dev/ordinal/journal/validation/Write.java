package dev.ordinal.journal.validation;

import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.RecordSize;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Tenure;
import org.jspecify.annotations.Nullable;

/**
 * An uncommitted write: the key's new state, its lifetime, and the claims on it.
 *
 * @param prior null if the key did not exist before the transaction
 * @param tenure null if the key keeps the lease that it had before the transaction, or has none
 */
public record Write(
    Key key, @Nullable Prior prior, KeyState state, @Nullable Tenure tenure, Claims claims) {
  /** What a commit must know of the version that it replaces, so that it needs no second lookup. */
  public record Prior(long order, KeyAge age, long lease, int allocations, boolean isName) {}

  /** Whether it does more than delete a missing key. */
  public boolean changesKey() {
    return prior != null || state.exists();
  }

  /**
   * The part of its effect that no command pays for with its own size: see {@link
   * RecordSize#ofPools}. The deletion of a name is such a part too.
   */
  public long poolBytes() {
    return prior != null && prior.isName && !state.exists()
        ? (long) key.length() + ResourcePool.NAME.textBytes()
        : RecordSize.ofPools(key, state);
  }

  /** Whether it attaches its key to no lease, and makes no claim. */
  public boolean isUntied() {
    return tenure instanceof Tenure.Forever && claims.changed().isEmpty();
  }

  /** A later write of the same key, without a lease or claims. */
  Write then(KeyState next) {
    return then(next, Tenure.FOREVER, Claims.NONE);
  }

  Write then(KeyState next, @Nullable Tenure nextTenure, Claims nextClaims) {
    return new Write(key, prior, next, nextTenure, nextClaims);
  }
}
