package dev.ordinal.manager.catalog;

import dev.ordinal.scheduler.chain.Instance;
import java.util.Optional;

/** An instance at one order ID, without the rows that it was made of. */
record InstanceVersion(InstanceState state, Instance planned) {
  static InstanceVersion of(ClusterIndex.Entry entry) {
    return new InstanceVersion(entry.state(), entry.planned());
  }

  static Optional<InstanceVersion> find(IndexedCatalog catalog, Keys.InstanceName name) {
    return Optional.ofNullable(catalog.index(name.cluster()).instances().get(name.instance()))
        .map(InstanceVersion::of);
  }
}
