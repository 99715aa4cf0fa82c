package dev.ordinal.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Asks NVIDIA's driver for the model of the machine's GPUs. */
final class GpuModel {
  private static final long PATIENCE_SECONDS = 10;
  private static final List<String> QUERY =
      List.of("nvidia-smi", "--query-gpu=index,uuid,name", "--format=csv,noheader");

  private GpuModel() {}

  /** Empty if the driver does not answer, or does not name one model for all these GPUs. */
  static Optional<String> detect(List<String> gpuIds) throws InterruptedException {
    try {
      Process query = new ProcessBuilder(QUERY).redirectErrorStream(true).start();
      try {
        return query.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)
            ? parse(
                new String(query.getInputStream().readAllBytes(), StandardCharsets.UTF_8), gpuIds)
            : Optional.empty();
      } finally {
        query.destroyForcibly();
      }
    } catch (IOException notInstalled) {
      return Optional.empty();
    }
  }

  /** Replaces spaces and other signs by hyphens, so that queries can name the model. */
  static Optional<String> parse(String answer, List<String> gpuIds) {
    Map<String, String> models = new HashMap<>();
    for (String line : answer.lines().toList()) {
      String[] fields = line.split(",", 3);
      if (fields.length == 3) {
        String model = fields[2].replaceAll("[^\\w.]+", " ").strip().replace(' ', '-');
        models.put(fields[0].strip(), model);
        models.put(fields[1].strip(), model);
      }
    }
    List<String> named = gpuIds.stream().map(id -> models.getOrDefault(id, "")).distinct().toList();
    return named.size() == 1 && !named.contains("")
        ? Optional.of(named.getFirst())
        : Optional.empty();
  }
}
