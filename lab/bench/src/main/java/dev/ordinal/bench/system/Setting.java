package dev.ordinal.bench.system;

import java.util.List;
import java.util.Map;

/**
 * A choice in how a system serves schedulers, which trials decide. A value for each setting of a
 * system is a <i>variant</i>.
 *
 * @param values the first is used until trials have chosen
 * @param isOfReplicas whether another value needs new replicas
 */
public record Setting(String name, List<String> values, boolean isOfReplicas) {
  public Setting {
    values = List.copyOf(values);
  }

  /** Its value in {@code variant}, or else the first one. */
  public String valueIn(Map<String, String> variant) {
    return variant.getOrDefault(name, values.getFirst());
  }
}
