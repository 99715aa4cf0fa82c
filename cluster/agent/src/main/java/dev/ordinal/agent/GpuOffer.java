package dev.ordinal.agent;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The GPUs that an agent offers. IDs stay as the operator wrote them, because tasks hold them so.
 *
 * @param warning about what could not be checked, or was left out
 */
record GpuOffer(List<String> ids, Optional<String> warning) {
  static final String ALL = "all";

  /** The parts of a GPU, which the driver's query does not list. */
  private static final Pattern PART = Pattern.compile("MIG-.+|\\d+:\\d+");

  /** Throws {@link IllegalArgumentException} if no machine can have these GPUs. */
  static void checkForm(List<String> asked) {
    if (asked.stream().anyMatch(String::isBlank)
        || Set.copyOf(asked).size() < asked.size()
        || (asked.contains(ALL) && asked.size() > 1)) {
      throw new IllegalArgumentException(
          "--gpus takes 'all' or different IDs, not '%s'".formatted(String.join(",", asked)));
    }
  }

  /**
   * Checks the value of {@code --gpus}. A GPU that breaks must not keep the agent of an instance
   * from its other tasks, so only a new ID is refused.
   *
   * @param before the IDs that the instance was given earlier
   * @throws IllegalArgumentException if the machine lacks a GPU
   */
  static GpuOffer of(List<String> asked, GpuInventory found, List<String> before) {
    if (asked.contains(ALL)) {
      return all(found, before);
    }
    if (found.devices().isEmpty()) {
      return new GpuOffer(
          asked, Optional.of("nvidia-smi is missing or lists no GPU, so --gpus is not checked"));
    }
    List<String> missing =
        asked.stream()
            .filter(id -> found.find(id).isEmpty() && !PART.matcher(id).matches())
            .toList();
    String listed =
        found.devices().stream()
            .map(each -> "%s (%s)".formatted(each.index(), each.uuid()))
            .collect(Collectors.joining(", "));
    String lack =
        "--gpus names %s, but nvidia-smi lists only %s"
            .formatted(String.join(",", missing), listed);
    if (!before.containsAll(missing)) {
      throw new IllegalArgumentException(lack + "; give indexes, UUIDs or 'all', not a count");
    }
    List<GpuInventory.Device> named =
        asked.stream().flatMap(id -> found.find(id).stream()).toList();
    if (Set.copyOf(named).size() < named.size()) {
      throw new IllegalArgumentException("--gpus names a GPU twice; nvidia-smi lists " + listed);
    }
    return new GpuOffer(
        asked.stream().filter(id -> !missing.contains(id)).toList(),
        Optional.of(lack + "; tasks get only the others").filter(_ -> !missing.isEmpty()));
  }

  /** Keeps an earlier ID of a GPU, as a running task may hold it. */
  private static GpuOffer all(GpuInventory found, List<String> before) {
    if (!found.devices().isEmpty()) {
      Map<GpuInventory.Device, String> ids = new LinkedHashMap<>();
      found.devices().forEach(each -> ids.put(each, each.uuid()));
      before.forEach(id -> found.find(id).ifPresent(device -> ids.put(device, id)));
      return new GpuOffer(List.copyOf(ids.values()), Optional.empty());
    }
    String lack = "nvidia-smi is missing or lists no GPU";
    if (before.isEmpty()) {
      throw new IllegalArgumentException(
          lack + ", which --gpus all needs; mend the driver, or name the IDs");
    }
    return new GpuOffer(
        before, Optional.of(lack + ", so --gpus all means those of the last start"));
  }
}
