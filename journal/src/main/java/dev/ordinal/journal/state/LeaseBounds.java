package dev.ordinal.journal.state;

import dev.ordinal.journal.validation.Horizon;
import dev.ordinal.journal.validation.LeaseView;
import java.util.List;

/**
 * The bounds on all leases together. Their keys are on the heap, so the bounds follow the memory
 * profile that the store was formatted with. That profile is replicated as the limits of the
 * horizon: a replica's own memory never changes a verdict.
 *
 * @param keysMax attached keys and claims
 * @param bytesMax of the leases with their keys and claims, by the weights of {@link LeaseView}
 */
public record LeaseBounds(int keysMax, long bytesMax) {
  /** The most leases of any store. */
  public static final int LEASES_MAX = 100_000;

  /** Also the bound on keys of every store below feature level 0.3. */
  public static final LeaseBounds SMALL = new LeaseBounds(200_000, 48L << 20);

  public static final LeaseBounds LARGE = new LeaseBounds(1_250_000, 256L << 20);

  /** The bounds of a store with this horizon. */
  public static LeaseBounds of(Horizon.Limits horizon) {
    return horizon.equals(Horizon.Limits.STANDARD) ? LARGE : SMALL;
  }

  /** Whether {@code leases} are within these bounds. */
  public boolean admit(List<LeaseImage> leases) {
    long keys = 0;
    long bytes = leases.size() * LeaseView.LEASE_BYTES;
    for (LeaseImage lease : leases) {
      keys += lease.keys().size() + lease.claims().size();
      bytes += lease.keys().stream().mapToLong(LeaseView::bytesOf).sum();
      bytes += lease.claims().keySet().stream().mapToLong(LeaseView::bytesOf).sum();
    }
    return keys <= keysMax && bytes <= bytesMax;
  }
}
