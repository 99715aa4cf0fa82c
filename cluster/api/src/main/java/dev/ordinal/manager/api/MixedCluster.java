package dev.ordinal.manager.api;

import com.google.common.collect.Lists;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.placement.ImageRules;
import dev.ordinal.scheduler.chain.ImageNeed;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Marks the instances that run processes in a cluster that also has containers. A mark stays until
 * the agent registers again, so images do not fall back to a host when the containers' machines go.
 */
record MixedCluster(ApiContext site, String cluster) {
  private static final int INSTANCES_A_COMMIT = 50;

  /**
   * Returns an instance that is about to register, with its mark.
   *
   * @param id the one that it has had, perhaps with containers
   */
  ContainerInstance marked(ContainerInstance fresh, Optional<String> id) {
    return Capabilities.runsProcesses(fresh)
        ? ImageRules.marked(
            fresh, withContainers(registered().filter(each -> !id.equals(Optional.of(each.id())))))
        : fresh;
  }

  /** Call it after a registration. Of two that are concurrent, the later then sees both. */
  void markAll() {
    List<InstanceState> unmarked =
        registered()
            .filter(each ->
                Capabilities.runsProcesses(each.instance())
                    && !each.instance().has(ImageNeed.BESIDE_CONTAINERS))
            .toList();
    if (unmarked.isEmpty()) {
      return;
    }
    List<ContainerInstance> others = withContainers(registered());
    List<String> outdated =
        unmarked.stream()
            .filter(each -> !ImageRules.marked(each.instance(), others).equals(each.instance()))
            .map(InstanceState::id)
            .toList();
    for (List<String> some : Lists.partition(outdated, INSTANCES_A_COMMIT)) {
      site.store()
          .update(draft ->
              some.forEach(id ->
                  draft
                      .registered(cluster, id)
                      .ifPresent(now -> draft.put(cluster, id, ImageRules.marked(now, others)))));
    }
  }

  private Stream<InstanceState> registered() {
    return site.store().latest().instanceStates(cluster).stream()
        .filter(each -> each.instance().isRegistered());
  }

  private static List<ContainerInstance> withContainers(Stream<InstanceState> instances) {
    return instances.map(InstanceState::instance).filter(Capabilities::runsContainers).toList();
  }
}
