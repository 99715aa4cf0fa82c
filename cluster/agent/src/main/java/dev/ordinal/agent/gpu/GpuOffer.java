package dev.ordinal.agent.gpu;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The GPUs that an agent offers. IDs stay as the operator wrote them, because tasks hold them so.
 *
 * @param warning about what could not be checked, or was left out
 */
public record GpuOffer(List<String> ids, Optional<String> warning) {
  public static final String ALL = "all";

  /** Throws {@link IllegalArgumentException} if no machine can have these GPUs. */
  public static void checkForm(List<String> asked) {
    if (asked.stream().anyMatch(String::isBlank)
        || asked.stream().distinct().count() < asked.size()
        || (asked.contains(ALL) && asked.size() > 1)) {
      throw new IllegalArgumentException(
          "--gpus takes 'all' or different IDs, not '%s'".formatted(String.join(",", asked)));
    }
  }

  /**
   * Checks the value of {@code --gpus}. A GPU that breaks must not keep the agent of an instance
   * from its other tasks, so only a new ID is refused. An earlier one stays while the driver has
   * trouble, so that it gets tasks again when it recovers.
   *
   * @param before the IDs that the instance was given earlier
   * @throws IllegalArgumentException if the machine lacks a GPU
   */
  public static GpuOffer of(List<String> asked, GpuInventory found, List<String> before) {
    if (asked.contains(ALL)) {
      return all(found, before);
    }
    if (found.devices().isEmpty()) {
      return new GpuOffer(asked, Optional.of("--gpus cannot be checked: " + found.complaint()));
    }
    List<String> missing = missing(asked, found);
    String listed =
        found.devices().stream()
            .map(each -> "%s (%s)".formatted(each.index(), each.uuid()))
            .collect(Collectors.joining(", "));
    if (!before.containsAll(missing)) {
      throw new IllegalArgumentException(
          ("--gpus names %s, but nvidia-smi lists only %s; give indexes, UUIDs or 'all', not a"
                  + " count")
              .formatted(String.join(",", missing), listed));
    }
    List<GpuDevice> named = found.listed(asked);
    if (named.stream().distinct().count() < named.size()) {
      throw new IllegalArgumentException("--gpus names a GPU twice; nvidia-smi lists " + listed);
    }
    return new GpuOffer(
        asked.stream().filter(id -> !found.isComplete() || !missing.contains(id)).toList(),
        lack(missing));
  }

  /** Keeps an earlier ID of a GPU, as a running task may hold it. */
  private static GpuOffer all(GpuInventory found, List<String> before) {
    Map<GpuDevice, String> byDevice = new LinkedHashMap<>();
    found.devices().stream()
        .filter(each -> each.kind() != GpuDevice.Kind.SPLIT)
        .forEach(each -> byDevice.put(each, each.uuid()));
    before.forEach(id -> found.find(id).ifPresent(device -> byDevice.replace(device, id)));
    List<String> ids = new ArrayList<>(byDevice.values());
    List<String> missing = missing(before, found);
    if (!found.isComplete()) {
      ids.addAll(missing);
    }
    if (ids.isEmpty() && before.isEmpty()) {
      throw new IllegalArgumentException(
          found.isComplete()
              ? "--gpus all finds only GPUs in MIG mode without devices; create some first"
              : "--gpus all finds no GPU: %s; mend the driver, or name the IDs"
                  .formatted(found.complaint()));
    }
    return new GpuOffer(ids.isEmpty() ? before : List.copyOf(ids), lack(missing));
  }

  private static List<String> missing(List<String> ids, GpuInventory found) {
    return ids.stream().filter(id -> found.find(id).isEmpty()).toList();
  }

  private static Optional<String> lack(List<String> missing) {
    return Optional.of(
            "nvidia-smi does not list %s; tasks get only the other GPUs"
                .formatted(String.join(",", missing)))
        .filter(_ -> !missing.isEmpty());
  }
}
