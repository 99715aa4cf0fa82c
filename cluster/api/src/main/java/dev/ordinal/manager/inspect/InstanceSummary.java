package dev.ordinal.manager.inspect;

import com.google.common.collect.Lists;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Quarantine;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.query.InstanceQuery;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A container instance as a row of a table.
 *
 * @param tasks those that have not stopped
 * @param cpu in units, 1,024 a core
 * @param memory in MiB
 * @param gpus null: it has none
 * @param impairment why it cannot run tasks
 * @param unknownTasks the ARNs of tasks that are there, but not in the store; null: none
 * @param quarantines those of the instance and its GPUs that are in force; null: none
 */
public record InstanceSummary(
    String id,
    ContainerInstance.Status status,
    boolean agentConnected,
    int tasks,
    Capacity cpu,
    Capacity memory,
    @Nullable GpuSummary gpus,
    @Nullable String type,
    @Nullable String zone,
    @Nullable String host,
    @Nullable String impairment,
    @Nullable List<String> unknownTasks,
    @Nullable List<Quarantine> quarantines) {
  public static final String OPERATION = "ListInstanceSummaries";

  /** How much of a resource is free, and how much there is. */
  public record Capacity(long free, long total) {}

  /**
   * Which instances to list.
   *
   * @param all also deregistered ones
   * @param filter in the cluster query language
   */
  public record Query(
      @Nullable String cluster,
      @Nullable Boolean all,
      @Nullable String filter,
      @Nullable Integer limit) {}

  /** Returns the first rows of {@link #find}. */
  public static Summaries<InstanceSummary> list(Inspector inspector, Query query) {
    return Summaries.of(find(inspector, query), query.limit(), inspector.now());
  }

  /**
   * Those that have lost their agent first, then those with a quarantine or unknown tasks, then by
   * ID.
   */
  public static Matches<InstanceSummary> find(Inspector inspector, Query query) {
    Catalog catalog = inspector.catalog();
    Optional<InstanceQuery> filter = Optional.ofNullable(query.filter()).map(PlacementRules::query);
    List<InstanceState> matching =
        catalog.instanceStates(TaskSelection.activeCluster(catalog, query.cluster())).stream()
            .filter(state -> Boolean.TRUE.equals(query.all()) || state.instance().isRegistered())
            .filter(state -> filter.isEmpty() || filter.get().matches(state.forPlacement()))
            .sorted(
                Comparator.comparing((InstanceState state) -> !state.instance().isRegistered())
                    .thenComparing(InstanceState::agentConnected)
                    .thenComparing(state -> inForce(state).isEmpty())
                    .thenComparing(state -> state.instance().unknownTasks().isEmpty()))
            .toList();
    return new Matches<>(Lists.transform(matching, InstanceSummary::of), Stream.empty());
  }

  private static InstanceSummary of(InstanceState state) {
    Instance instance = state.forPlacement();
    List<String> unknown = state.instance().unknownTasks();
    List<Quarantine> inForce = inForce(state);
    return new InstanceSummary(
        state.id(),
        state.instance().status(),
        state.agentConnected(),
        state.tasks().size(),
        new Capacity(state.free().cpu(), state.instance().registered(Resource.CPU)),
        new Capacity(state.free().memory(), state.instance().registered(Resource.MEMORY)),
        GpuSummary.of(state).orElse(null),
        instance.attribute("ecs.instance-type"),
        instance.attribute("ecs.availability-zone"),
        instance.attribute(Capabilities.HOSTNAME),
        state.instance().impairment(),
        unknown.isEmpty() ? null : unknown,
        inForce.isEmpty() ? null : inForce);
  }

  private static List<Quarantine> inForce(InstanceState state) {
    return state.instance().quarantines().stream().filter(Quarantine::isInForce).toList();
  }
}
