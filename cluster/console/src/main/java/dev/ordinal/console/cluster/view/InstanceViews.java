package dev.ordinal.console.cluster.view;

import dev.ordinal.console.view.Paged;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.diagnosis.QuarantineWords;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.scheduler.chain.Gpu;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The instances of a cluster that a cluster manager keeps. */
public final class InstanceViews {
  private static final int DEFINITIONS_MAX = 500;

  private InstanceViews() {}

  /**
   * An instance with its attributes and the tasks that have not stopped.
   *
   * @param obstacle why the chosen definition does not fit there
   * @param quarantines a sentence for each that is in force
   */
  public record Detail(
      Tile tile,
      boolean draining,
      Map<String, String> attributes,
      List<Gpu> gpus,
      Paged<TaskLine> tasks,
      @Nullable String obstacle,
      List<String> quarantines) {}

  /**
   * Describes a registered instance.
   *
   * @param fit null: no definition is chosen
   */
  public static Detail detail(
      Catalog catalog, InstanceState state, long offset, @Nullable DefinitionFit fit) {
    return new Detail(
        TileTemplate.of(state).tile(state),
        state.instance().status() == ContainerInstance.Status.DRAINING,
        state.forPlacement().attributes(),
        state.free().devices(),
        Paged.of(catalog.tasksOn(state.cluster(), state.id()), offset)
            .map(task -> TaskLine.of(task.value(), catalog)),
        fit == null ? null : fit.explain(state.id()).orElse(null),
        QuarantineWords.of(state.id(), state.instance(), catalog.documents().now()));
  }

  /** The families of task definitions, to choose from. */
  public static List<String> families(Catalog catalog) {
    return catalog
        .families()
        .filter(family -> catalog.definition(family).isPresent())
        .limit(DEFINITIONS_MAX)
        .toList();
  }

  static String name(Catalog catalog, String cluster, String id) {
    return catalog.instance(cluster, id).map(ContainerInstance::ec2InstanceId).orElse(id);
  }
}
