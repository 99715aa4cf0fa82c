package dev.ordinal.agent.runtime;

import dev.ordinal.manager.placement.GpuRequirements;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The variables without which common frameworks fail on a GPU. Those of the task come first. */
final class FrameworkDefaults {
  /** All releases of JAX read this name. They refuse to start if both names are set. */
  private static final String JAX_FRACTION = "XLA_PYTHON_CLIENT_MEM_FRACTION";

  private static final String NEWER_JAX_FRACTION = "XLA_CLIENT_MEM_FRACTION";

  /** The rest of a share is for the CUDA context and its libraries. */
  private static final BigDecimal POOL = new BigDecimal("0.9");

  static final String LIBRARIES = "LD_LIBRARY_PATH";

  private FrameworkDefaults() {}

  /**
   * Returns what a container with GPUs lacks. JAX and TensorFlow would take most of the device.
   *
   * @param given the variables of the container and its image
   * @param hasUnifiedMemory whether the GPU's memory is that of the machine
   */
  private static Map<String, String> of(Map<String, String> given, boolean hasUnifiedMemory) {
    Map<String, String> defaults = new TreeMap<>();
    String share = given.getOrDefault(GpuRequirements.SHARE_VARIABLE, "");
    boolean isShare = share.matches("0\\.\\d{1,3}");
    if (isShare && !given.containsKey(NEWER_JAX_FRACTION)) {
      defaults.put(
          JAX_FRACTION, new BigDecimal(share).multiply(POOL).stripTrailingZeros().toPlainString());
    }
    if (isShare || hasUnifiedMemory) {
      defaults.put("TF_FORCE_GPU_ALLOW_GROWTH", "true");
    }
    if (hasUnifiedMemory) {
      defaults.put("XLA_PYTHON_CLIENT_PREALLOCATE", "false");
    }
    defaults.keySet().removeAll(given.keySet());
    return defaults;
  }

  /** Adds them to a request that creates a container. */
  static void setIn(ObjectNode request, boolean hasUnifiedMemory, Engine engine)
      throws InterruptedException {
    Map<String, String> own = variables(request.path("Env"));
    if (!of(own, hasUnifiedMemory).isEmpty()) {
      Map<String, String> given = new TreeMap<>();
      engine
          .tryFind("/images/" + Engine.escape(request.path("Image").asString()) + "/json")
          .ifPresent(image -> given.putAll(variables(image.at("/Config/Env"))));
      given.putAll(own);
      of(given, hasUnifiedMemory)
          .forEach((name, value) -> request.withArrayProperty("Env").add(name + "=" + value));
    }
  }

  private static Map<String, String> variables(JsonNode list) {
    Map<String, String> variables = new TreeMap<>();
    for (JsonNode each : list) {
      String[] parts = each.asString().split("=", 2);
      variables.put(parts[0], parts[parts.length - 1]);
    }
    return variables;
  }

  /**
   * The same for a process. It does not inherit the agent's library path, which may be the only way
   * to CUDA's driver.
   */
  static Map<String, String> ofProcess(
      Map<String, String> given, boolean hasUnifiedMemory, String agentLibraries) {
    Map<String, String> defaults = of(given, hasUnifiedMemory);
    Stream.of(agentLibraries.split(":", -1))
        .filter(folder -> folder.startsWith("/") && Files.exists(Path.of(folder, "libcuda.so.1")))
        .findFirst()
        .filter(_ -> !given.containsKey(LIBRARIES))
        .ifPresent(folder -> defaults.put(LIBRARIES, folder));
    return defaults;
  }
}
