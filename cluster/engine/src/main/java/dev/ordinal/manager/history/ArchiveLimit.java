package dev.ordinal.manager.history;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.StoreSpace;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Shelf;
import java.util.Optional;

/** Holds the operator's bound on the size of the archive, for all clusters of a store. */
public record ArchiveLimit(long bytes) {
  /** It holds about two million tasks. */
  private static final ArchiveLimit DEFAULT = new ArchiveLimit(4L << 30);

  private static final Shelf<ArchiveLimit> SHELF =
      new Shelf<>("archive-settings", ArchiveLimit.class);
  private static final String NAME = "limit";

  /**
   * The archive takes a quarter of the quota at most, and a sixteenth if the store is nearly full.
   */
  private static final int QUOTA_DIVISOR = 4;

  private static final int TIGHT_DIVISOR = 16;

  public static ArchiveLimit of(Catalog seen) {
    return seen.on(SHELF, NAME).orElse(DEFAULT);
  }

  public ArchiveLimit writeTo(Draft draft) {
    draft.put(SHELF, NAME, this);
    return this;
  }

  /** Returns the bound that the store's quota leaves of this one. */
  public long effectiveBytes(OrdinalClient client) {
    return space(client).map(this::within).orElse(bytes);
  }

  long within(StoreSpace space) {
    int divisor = space.level() == StoreSpace.Level.OK ? QUOTA_DIVISOR : TIGHT_DIVISOR;
    return space.quotaBytes() > 0 ? Math.min(bytes, space.quotaBytes() / divisor) : bytes;
  }

  /** Asks the replicas in turn. Returns nothing if none knows. */
  static Optional<StoreSpace> space(OrdinalClient client) {
    return client.addresses().stream()
        .flatMap(address -> space(client, address).stream())
        .findFirst();
  }

  private static Optional<StoreSpace> space(OrdinalClient client, String address) {
    try {
      return Optional.of(client.admin().status(address).space());
    } catch (OrdinalException down) {
      return Optional.empty();
    }
  }
}
