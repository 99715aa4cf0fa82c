package dev.ordinal.journal.record;

import dev.ordinal.journal.transaction.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a backup needs beside the effects of a record: the changes of leases and settings. They are
 * stored with the record. Subscribers do not get them, and no digest or outcome depends on them.
 *
 * @param before what changed after the previous order ID, and before this one
 * @param leases those that this transaction began or ended
 * @param ties in the order in which the transaction changed them
 */
public record SideEffects(Interlude before, List<Terms> leases, List<Tie> ties) {
  public static final SideEffects NONE = new SideEffects(Interlude.NONE, List.of(), List.of());

  public SideEffects {
    leases = List.copyOf(leases);
    ties = List.copyOf(ties);
  }

  /**
   * A lease without its keys.
   *
   * @param id negative for a lease that the store made for a time to live
   * @param ttlMillis 0 if the lease has ended
   * @param deadlineMillis in replicated time; 0 until a tick sets it. Always 0 for a granted lease,
   *     whose renewals are not recorded
   */
  public record Terms(long id, long ttlMillis, long deadlineMillis, long owner) {
    public static Terms ended(long id) {
      return new Terms(id, 0, 0, 0);
    }

    public boolean hasEnded() {
      return ttlMillis == 0;
    }
  }

  /**
   * Ties {@code key} to {@code lease}, or unties it.
   *
   * @param claim the lease's claim on a counter; 0 for an attached key
   * @param former null in a base, for a key that is attached, and before version 0.10
   */
  public record Tie(long lease, Key key, long claim, boolean removed, @Nullable Former former) {
    public Tie(long lease, Key key, long claim, boolean removed) {
      this(lease, key, claim, removed, null);
    }
  }

  /**
   * What the change of a tie has replaced. With it, earlier ties follow from the present ones.
   *
   * @param deadlineMillis of the lease, in replicated time; 0 until a tick sets it
   */
  public record Former(long claim, long ttlMillis, long deadlineMillis) {}
}
