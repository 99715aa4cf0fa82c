package dev.ordinal.bench.load;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of a load that trials choose for each system.
 *
 * @param batch the tasks that a scheduler places at a time; 1 in other rows
 * @param variant the values of the system's own settings, by their names
 */
public record Tuning(int connections, int batch, Map<String, String> variant) {
  public Tuning {
    variant = Collections.unmodifiableMap(new TreeMap<>(variant));
  }

  public Tuning(int connections, int batch) {
    this(connections, batch, Map.of());
  }

  public Tuning withBatch(int other) {
    return new Tuning(connections, other, variant);
  }

  public Tuning with(String setting, String value) {
    Map<String, String> changed = new TreeMap<>(variant);
    changed.put(setting, value);
    return new Tuning(connections, batch, changed);
  }
}
