package dev.ordinal.console.cluster.view;

import dev.ordinal.console.view.Cells;
import dev.ordinal.console.view.Comparison;
import dev.ordinal.console.view.Comparison.Fact;
import java.util.List;
import java.util.Locale;

/**
 * An instance on the map of a cluster. Each resource has its capacity and the part in use: CPU in
 * thousandths of a core, memory in MiB, GPUs in thousandths of a device.
 *
 * @param name what its users call it
 */
public record Tile(
    String id,
    String name,
    String zone,
    String type,
    State state,
    Use cpu,
    Use memory,
    Use gpu,
    int tasks) {
  private static final List<Fact<Tile>> FACTS =
      List.of(
          new Fact<>("state", tile -> tile.state.name().toLowerCase(Locale.ROOT)),
          new Fact<>("tasks", Tile::tasks),
          new Fact<>("CPU", tile -> tile.cpu.percent()),
          new Fact<>("memory", tile -> tile.memory.percent()),
          new Fact<>("GPU", tile -> tile.gpu.total() > 0 ? tile.gpu.percent() : null));

  /** Whether an instance takes tasks. */
  public enum State {
    ACTIVE,
    DRAINING,
    /** Tasks have failed to start on it, or on one of its GPUs. */
    QUARANTINED,
    DISCONNECTED
  }

  /** How much of a resource is in use. */
  public record Use(long used, long total) {
    double share() {
      return total == 0 ? 0 : (double) used / total;
    }

    int wholePercent() {
      return Cells.percent((double) used, (double) total);
    }

    Use plus(Use other) {
      return new Use(used + other.used, total + other.total);
    }

    String percent() {
      return Math.round(100 * share()) + " %";
    }
  }

  /** Whether a search finds it, by its name or its ID. */
  public boolean matches(SearchText text) {
    return text.isIn(name) || text.isIn(id);
  }

  /** The difference between the instances of two moments. */
  public static Comparison compare(List<Tile> before, List<Tile> after) {
    return Comparison.of(before, after, Tile::id, Tile::name, FACTS);
  }
}
