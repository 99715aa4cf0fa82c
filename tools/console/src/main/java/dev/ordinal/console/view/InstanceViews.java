package dev.ordinal.console.view;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Resource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The instances of a cluster that a cluster manager keeps. */
public final class InstanceViews {
  private static final String ZONE = "ecs.availability-zone";
  private static final String TYPE = "ecs.instance-type";
  private static final double UNITS_IN_CORE = 1024;
  private static final int DEFINITIONS_MAX = 500;

  private InstanceViews() {}

  /**
   * An instance with its attributes and the tasks that have not stopped.
   *
   * @param obstacle why the chosen definition does not fit there
   */
  public record Detail(
      Tile tile,
      boolean draining,
      Map<String, String> attributes,
      Paged<TaskLine> tasks,
      @Nullable String obstacle) {}

  /**
   * Describes a registered instance.
   *
   * @param fit null: no definition is chosen
   */
  public static Detail detail(
      Catalog catalog, InstanceState state, long offset, @Nullable DefinitionFit fit) {
    return new Detail(
        tile(state),
        state.instance().status() == ContainerInstance.Status.DRAINING,
        state.forPlacement().attributes(),
        Paged.of(catalog.tasksOn(state.cluster(), state.id()), offset)
            .map(task -> TaskLine.of(task.value(), catalog)),
        fit == null ? null : fit.explain(state.id()).orElse(null));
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

  static Tile tile(InstanceState state) {
    ContainerInstance instance = state.instance();
    long cpu = instance.registered(Resource.CPU);
    long memory = instance.registered(Resource.MEMORY);
    long gpus = instance.gpuIds().size();
    return new Tile(
        state.id(),
        Objects.requireNonNullElse(instance.ec2InstanceId(), state.id()),
        attribute(instance, ZONE),
        attribute(instance, TYPE),
        state(state),
        new Tile.Use(milliCores(cpu - state.free().cpu()), milliCores(cpu)),
        new Tile.Use(memory - state.free().memory(), memory),
        new Tile.Use(1000 * (gpus - state.free().gpus()), 1000 * gpus),
        state.tasks().size());
  }

  private static Tile.State state(InstanceState state) {
    if (!state.agentConnected()) {
      return Tile.State.DISCONNECTED;
    }
    boolean isActive = state.instance().status() == ContainerInstance.Status.ACTIVE;
    return isActive ? Tile.State.ACTIVE : Tile.State.DRAINING;
  }

  private static long milliCores(long units) {
    return Math.round(units * 1000 / UNITS_IN_CORE);
  }

  private static String attribute(ContainerInstance instance, String name) {
    for (Attribute attribute : instance.attributes()) {
      if (attribute.name().equals(name)) {
        return Objects.requireNonNullElse(attribute.value(), "");
      }
    }
    return "";
  }
}
