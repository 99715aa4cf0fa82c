package dev.ordinal.manager.timers;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.attempt.Quarantines;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.QuarantineWrites;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.diagnosis.QuarantineWords;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Quarantine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the phases of quarantines, so that placement needs no clock. */
final class QuarantineTimers {
  private static final Logger LOG = LoggerFactory.getLogger(QuarantineTimers.class);

  private final ClusterStore store;

  /** Holds only the instances that have any. */
  private final Map<Name, List<Quarantine>> known = new LinkedHashMap<>();

  QuarantineTimers(ClusterStore store) {
    this.store = store;
  }

  void readAll(Catalog seen) {
    List.copyOf(known.keySet()).forEach(instance -> read(seen, instance));
    seen.clusters().stream()
        .flatMap(cluster -> seen.instanceStatesFrom(cluster.clusterName(), ""))
        .forEach(state -> read(seen, new Name(state.cluster(), state.id())));
  }

  void read(Catalog seen, Name instance) {
    List<Quarantine> present =
        seen.instanceState(instance.cluster(), instance.name())
            .map(state -> state.instance().quarantines())
            .orElse(List.of());
    List<Quarantine> before = known.getOrDefault(instance, List.of());
    present.stream()
        .filter(each -> each.phase() == Quarantine.Phase.OUT_OF_USE && !before.contains(each))
        .forEach(each ->
            LOG.atWarn()
                .addKeyValue("cluster", instance.cluster())
                .addKeyValue(
                    "finding", Printable.line(QuarantineWords.of(instance.name(), each, now())))
                .log("a quarantine begins"));
    known.compute(instance, (_, _) -> present.isEmpty() ? null : present);
  }

  void advance() {
    Moment now = now();
    known.forEach((instance, present) -> {
      if (!Quarantines.at(present, now).equals(present)) {
        store.update(draft ->
            QuarantineWrites.change(
                draft, instance.cluster(), instance.name(), each -> Quarantines.at(each, now)));
      }
    });
  }

  private Moment now() {
    return new Moment(store.host().clock().millis());
  }
}
