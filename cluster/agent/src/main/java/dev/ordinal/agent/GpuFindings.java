package dev.ordinal.agent;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What an agent tells its manager about the GPUs, from the driver and from trial starts. */
record GpuFindings(Optional<MachineGpus> gpus, StartTrials trials) {
  /** Why GPUs must not get tasks, by ID. */
  SortedMap<String, String> exclusions() {
    SortedMap<String, String> all = new TreeMap<>(trials.failingGpus());
    gpus.ifPresent(checked -> all.putAll(checked.health().exclusions()));
    return all;
  }

  /** See {@link GpuHealth#doubt}. */
  Optional<String> doubt() {
    return gpus.flatMap(checked -> checked.health().doubt());
  }
}
