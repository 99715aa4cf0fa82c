package dev.ordinal.console.past;

import com.google.common.collect.Iterators;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.scheduler.chain.Instance;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** An instance at one order ID, without the rows that it was made of. */
record InstanceVersion(InstanceState state, Instance planned) {
  /** The instances of an indexed catalog, by ID. */
  static Iterator<InstanceVersion> all(Catalog catalog, String cluster) {
    Iterator<Instance> planned = catalog.roster(cluster).instances().values().iterator();
    return Iterators.transform(
        catalog.instanceStates(cluster).iterator(),
        state -> new InstanceVersion(state, planned.next()));
  }

  static Optional<InstanceVersion> find(Catalog catalog, Keys.InstanceName name) {
    Map<String, Instance> planned = catalog.roster(name.cluster()).instances();
    return catalog
        .instanceState(name.cluster(), name.instance())
        .map(state -> new InstanceVersion(state, Objects.requireNonNull(planned.get(state.id()))));
  }
}
