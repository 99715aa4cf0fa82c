package dev.ordinal.console.cluster.view;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Quarantine;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.scheduler.chain.Gpu;
import java.util.Objects;

/** The part of a tile that comes from the record of its instance, which seldom changes. */
record TileTemplate(
    String id,
    String name,
    String zone,
    String type,
    Tile.State ifConnected,
    long cpu,
    long memory,
    long gpus) {
  private static final String ZONE = "ecs.availability-zone";
  private static final String TYPE = "ecs.instance-type";
  private static final double UNITS_IN_CORE = 1024;

  /** A map groups by zone or type, which is faster with few distinct objects. */
  private static final Interner<String> GROUPS = Interners.newWeakInterner();

  static TileTemplate of(InstanceState state) {
    ContainerInstance instance = state.instance();
    return new TileTemplate(
        state.id(),
        Objects.requireNonNullElse(instance.ec2InstanceId(), state.id()),
        GROUPS.intern(attribute(instance, ZONE)),
        GROUPS.intern(attribute(instance, TYPE)),
        ifConnected(instance),
        instance.registered(Resource.CPU),
        instance.registered(Resource.MEMORY),
        instance.gpuIds().size());
  }

  private static Tile.State ifConnected(ContainerInstance instance) {
    if (instance.status() != ContainerInstance.Status.ACTIVE) {
      return Tile.State.DRAINING;
    }
    return instance.quarantines().stream().anyMatch(Quarantine::isInForce)
        ? Tile.State.QUARANTINED
        : Tile.State.ACTIVE;
  }

  Tile tile(InstanceState state) {

    return new Tile(
        id,
        name,
        zone,
        type,
        state.agentConnected() ? ifConnected : Tile.State.DISCONNECTED,
        new Tile.Use(milliCores(cpu - state.free().cpu()), milliCores(cpu)),
        new Tile.Use(memory - state.free().memory(), memory),
        new Tile.Use(Gpu.WHOLE * gpus - state.free().gpuMilli(), Gpu.WHOLE * gpus),
        state.tasks().size());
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
