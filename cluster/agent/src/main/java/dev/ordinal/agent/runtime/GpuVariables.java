package dev.ordinal.agent.runtime;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The variables that show a container its own GPUs and no others. They replace those of the task
 * and its image. An instance that offers no GPUs leaves them to its tasks.
 */
record GpuVariables(List<String> ids, boolean instanceHasGpus) {
  private static final String CUDA = "CUDA_VISIBLE_DEVICES";
  private static final String TOOLKIT = "NVIDIA_VISIBLE_DEVICES";

  /** CUDA counts the fastest GPU first, unless it is told to count as nvidia-smi does. */
  Map<String, String> ofProcess() {
    if (!ids.isEmpty()) {
      return Map.of(CUDA, String.join(",", ids), "CUDA_DEVICE_ORDER", "PCI_BUS_ID");
    }
    return instanceHasGpus ? Map.of(CUDA, "") : Map.of();
  }

  /** Images with CUDA ask for all GPUs, and a privileged container has all devices. */
  Map<String, String> ofDocker() {
    if (!ids.isEmpty()) {
      return Map.of(TOOLKIT, String.join(",", ids));
    }
    return instanceHasGpus ? Map.of(TOOLKIT, "void", CUDA, "") : Map.of();
  }

  /** Sets them in a request that creates a container. */
  void setIn(ObjectNode request) {
    Map<String, String> own = new TreeMap<>(ofDocker());
    ArrayNode variables = request.withArrayProperty("Env");
    variables.removeIf(each -> own.containsKey(each.asString().split("=", 2)[0]));
    own.forEach((name, value) -> variables.add(name + "=" + value));
  }
}
