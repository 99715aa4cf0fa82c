package dev.ordinal.manager.agents;

import dev.ordinal.manager.attempt.Quarantines;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Quarantine;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores which GPUs an agent finds broken. */
final class GpuQuarantines {
  private static final Logger LOG = LoggerFactory.getLogger(GpuQuarantines.class);

  private GpuQuarantines() {}

  static void store(ClusterStore store, AgentSession.Name name, Map<String, String> faults) {
    if (changed(store.latest(), name, faults).isEmpty()) {
      return;
    }
    try {
      store.update(draft ->
          changed(draft, name, faults)
              .ifPresent(next -> draft.put(name.cluster(), name.instance(), next)));
    } catch (EcsException refused) {
      LOG.atWarn()
          .addKeyValue("instance", name.instance())
          .addKeyValue("cause", refused.getMessage())
          .log("the health of GPUs was not stored; their agent will send it again");
    }
  }

  private static Optional<ContainerInstance> changed(
      Catalog seen, AgentSession.Name name, Map<String, String> faults) {
    return seen.registered(name.cluster(), name.instance())
        .flatMap(present -> {
          List<Quarantine> next =
              Quarantines.afterCheck(present.quarantines(), present.gpuIds(), faults);
          return new HashSet<>(next).equals(new HashSet<>(present.quarantines()))
              ? Optional.empty()
              : Optional.of(present.withQuarantines(next));
        });
  }
}
