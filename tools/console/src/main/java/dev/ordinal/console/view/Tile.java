package dev.ordinal.console.view;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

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
  /** Whether an instance takes tasks. */
  public enum State {
    ACTIVE,
    DRAINING,
    DISCONNECTED
  }

  /** How much of a resource is in use. */
  public record Use(long used, long total) {
    double share() {
      return total == 0 ? 0 : (double) used / total;
    }

    /** Rounded, but never to 0 or 100. */
    int wholePercent() {
      long rounded = Math.round(100 * share());
      return used == 0 || used >= total ? (int) rounded : Math.clamp(rounded, 1, 99);
    }

    Use plus(Use other) {
      return new Use(used + other.used, total + other.total);
    }

    String percent() {
      return Math.round(100 * share()) + " %";
    }
  }

  /** The difference between the instances of two moments. */
  public static Comparison compare(List<Tile> before, List<Tile> after) {
    return Comparison.of(before, after, Tile::id, Tile::name, Tile::facts);
  }

  private Map<String, String> facts() {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("state", state.name().toLowerCase(Locale.ROOT));
    values.put("tasks", Integer.toString(tasks));
    values.put("CPU", cpu.percent());
    values.put("memory", memory.percent());
    if (gpu.total() > 0) {
      values.put("GPU", gpu.percent());
    }
    return values;
  }
}
