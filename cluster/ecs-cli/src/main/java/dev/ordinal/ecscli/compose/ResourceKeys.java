package dev.ordinal.ecscli.compose;

import dev.ordinal.manager.model.ContainerDefinition.ResourceRequirement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Reads the memory, processors and GPUs of a container. ECS parameters override the Compose file.
 *
 * @param linux the container's {@code linuxParameters}
 */
record ResourceKeys(Section service, Section parameters, Fields container, Fields linux) {
  /** The default memory of a container in MiB, as in Amazon's ecs-cli. */
  private static final int MEMORY_MIB = 512;

  /** Returns the MiB that the container has. */
  int read(Optional<Integer> taskMemory) {
    Section resources = service.section("deploy").section("resources");
    Section limits = resources.section("limits");
    Section reservations = resources.section("reservations");
    Optional<Integer> reserved = memory("mem_reservation", reservations);
    Optional<Integer> limit = memory("mem_limit", limits);
    limit.ifPresent(this::swap);
    if (limit.isEmpty() && reserved.isEmpty() && taskMemory.isEmpty()) {
      limit = Optional.of(MEMORY_MIB);
    }
    container.set("memory", limit);
    container.set("memoryReservation", reserved);

    linux.set("sharedMemorySize", service.get("shm_size", Amounts::mib));
    container.set(
        "cpu",
        parameters
            .get("cpu_shares", Amounts::integer)
            .or(() -> reservations.get("cpus", Amounts::cpuUnits))
            .or(() -> service.get("cpu_shares", Amounts::integer))
            .or(() -> cpuLimit(limits)));
    Optional<Integer> gpus = gpus(reservations);
    container.set(
        "resourceRequirements",
        parameters
            .get("gpu", Amounts::integer)
            .or(() -> gpus)
            .filter(count -> count != 0)
            .map(count -> List.of(new ResourceRequirement(count.toString(), "GPU"))));
    return limit.or(() -> taskMemory).or(() -> reserved).orElseThrow();
  }

  /** Zero means no limit. */
  private Optional<Integer> memory(String key, Section deploy) {
    return Stream.of(
            parameters.get(key, Amounts::mib),
            deploy.get("memory", Amounts::mib),
            service.get(key, Amounts::mib))
        .flatMap(Optional::stream)
        .filter(mib -> mib > 0)
        .findFirst();
  }

  private static Optional<Integer> cpuLimit(Section of) {
    Optional<Integer> units = of.get("cpus", Amounts::cpuUnits);
    units.ifPresent(_ -> of.note("cpus", "the cores are reserved, but they are not a limit"));
    return units;
  }

  /** Compose counts memory and swap together, ECS the swap alone. It has no unlimited swap. */
  private void swap(int memory) {
    JsonNode given = service.peek("memswap_limit");
    if (given.isString() && !given.asString().equals("-1")) {
      int all = service.get("memswap_limit", Amounts::mib).orElseThrow();
      if (all < memory) {
        service.note("memswap_limit", "it has no effect, because it is below the memory limit");
        return;
      }
      linux.put("maxSwap", all - memory);
      linux.set("swappiness", service.get("mem_swappiness", Amounts::integer));
    }
  }

  private static Optional<Integer> gpus(Section reservations) {
    return reservations.sections("devices").stream()
        .filter(device -> device.peek("capabilities").valueStream().anyMatch(ResourceKeys::isGpu))
        .map(ResourceKeys::count)
        .reduce(Integer::sum);
  }

  private static boolean isGpu(JsonNode capability) {
    return capability.equals(StringNode.valueOf("gpu"));
  }

  private static int count(Section gpu) {
    gpu.accept("capabilities", "driver");
    if (!List.of("all", "-1").contains(gpu.text("count").orElse("all"))) {
      return gpu.get("count", Amounts::integer).orElseThrow();
    }
    int count = Math.max(1, gpu.list("device_ids").size());
    gpu.note("count", "the container gets %d of the instance's free GPUs".formatted(count));
    return count;
  }
}
