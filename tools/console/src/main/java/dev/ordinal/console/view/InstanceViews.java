package dev.ordinal.console.view;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.launch.PlacementExplanation;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The instances of a cluster that a cluster manager keeps. */
public final class InstanceViews {
  private static final String ZONE = "ecs.availability-zone";
  private static final String TYPE = "ecs.instance-type";
  private static final double UNITS_IN_CORE = 1024;
  private static final int DEFINITIONS_MAX = 500;

  private InstanceViews() {}

  /** An instance with its attributes and the tasks that have not stopped. */
  public record Detail(
      Tile tile, boolean draining, Map<String, String> attributes, Paged<TaskLine> tasks) {}

  /**
   * Where a task definition fits.
   *
   * @param obstacles by instance ID, where it does not fit
   * @param counts the number of instances for each kind of obstacle
   */
  public record Fit(int fitting, Map<String, String> obstacles, Map<String, Integer> counts) {}

  public static List<Tile> tiles(Catalog catalog, String cluster) {
    return catalog.instanceStates(cluster).stream()
        .filter(state -> state.instance().isRegistered())
        .map(InstanceViews::tile)
        .toList();
  }

  public static Optional<Detail> detail(Catalog catalog, String cluster, String id, long offset) {
    return catalog
        .instanceState(cluster, id)
        .filter(state -> state.instance().isRegistered())
        .map(state ->
            new Detail(
                tile(state),
                state.instance().status() == ContainerInstance.Status.DRAINING,
                state.forPlacement().attributes(),
                Paged.of(catalog.tasksOn(cluster, id), offset)
                    .map(task -> TaskLine.of(task.value(), catalog))));
  }

  /** The families of task definitions, to choose from. */
  public static List<String> families(Catalog catalog) {
    return catalog
        .families()
        .filter(family -> catalog.definition(family).isPresent())
        .limit(DEFINITIONS_MAX)
        .toList();
  }

  public static Fit fit(Catalog catalog, String cluster, String definition) {
    PlacementExplanation found = PlacementExplanation.of(catalog, cluster, definition, List.of());
    Map<String, String> obstacles = new HashMap<>();
    Map<String, Integer> counts = new TreeMap<>();
    int fitting = 0;
    for (Map.Entry<String, String> each : found.reasons().entrySet()) {
      if (each.getValue().equals(PlacementExplanation.FITS)) {
        fitting++;
      } else if (catalog.registered(cluster, each.getKey()).isPresent()) {
        String words = inWords(each.getValue());
        String detail = found.details().get(each.getKey());
        obstacles.put(each.getKey(), detail == null ? words : words + ": " + detail);
        counts.merge(words, 1, Integer::sum);
      }
    }
    return new Fit(fitting, obstacles, counts);
  }

  private static String inWords(String reason) {
    return switch (reason) {
      case "RESOURCE:CPU" -> "Too little free CPU";
      case "RESOURCE:MEMORY" -> "Too little free memory";
      case "RESOURCE:GPU" -> "Too few free GPUs";
      case "RESOURCE:PORTS" -> "A port is in use";
      case "ATTRIBUTE" -> "An attribute is missing";
      case "AGENT" -> "The agent is disconnected";
      case "INACTIVE" -> "The instance is draining";
      default -> reason;
    };
  }

  static String name(Catalog catalog, String cluster, String id) {
    return catalog.instance(cluster, id).map(ContainerInstance::ec2InstanceId).orElse(id);
  }

  private static Tile tile(InstanceState state) {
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
