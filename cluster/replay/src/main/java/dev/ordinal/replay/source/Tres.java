package dev.ordinal.replay.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A list of Slurm's trackable resources, whose amounts are totals of a job. 0: it names none.
 *
 * @param gpuTypes the types of the GPUs, in lower case; a MIG profile is such a type
 * @param typedGpus how many of the GPUs have a type
 * @param others the resources that a replay does not model
 */
record Tres(
    long cpus,
    long mib,
    long nodes,
    long gpus,
    List<String> gpuTypes,
    long typedGpus,
    List<String> others) {
  static final Tres NONE = parse("");

  private static final String TYPED_GPU = "gres/gpu:";

  /** Throws {@link IllegalArgumentException} with what the text should be. */
  static Tres parse(String text) {
    Map<String, String> parts = SlurmValues.resources(text);
    long cpus = SlurmValues.count(take(parts, "cpu"));
    long mib = SlurmValues.mib(take(parts, "mem"));
    long nodes = SlurmValues.count(take(parts, "node"));
    long gpus = SlurmValues.count(take(parts, "gres/gpu"));
    // Slurm lists a resource that is not consumed with the amount 0.
    parts.values().removeIf("0"::equals);
    List<String> types = new ArrayList<>();
    List<String> others = new ArrayList<>();
    long typed = 0;
    for (Map.Entry<String, String> part : parts.entrySet()) {
      if (part.getKey().startsWith(TYPED_GPU)) {
        types.add(part.getKey().substring(TYPED_GPU.length()));
        typed += SlurmValues.count(part.getValue());
      } else {
        others.add(part.getKey());
      }
    }
    return new Tres(cpus, mib, nodes, Math.max(gpus, typed), types, typed, others);
  }

  private static String take(Map<String, String> parts, String name) {
    String amount = parts.remove(name);
    return amount == null ? "0" : amount;
  }
}
