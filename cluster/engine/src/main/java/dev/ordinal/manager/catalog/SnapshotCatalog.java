package dev.ordinal.manager.catalog;

import dev.ordinal.client.Snapshot;
import dev.ordinal.common.Internal;

/** Reads from the store as it is asked, for a program that needs too little for a mirror. */
@Internal
public final class SnapshotCatalog extends Catalog {
  public SnapshotCatalog(Snapshot snapshot) {
    super(snapshot, new Documents());
  }
}
