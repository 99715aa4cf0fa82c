package dev.ordinal.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The GPUs of this machine, as NVIDIA's driver lists them.
 *
 * @param devices empty: the driver does not answer
 */
record GpuInventory(List<Device> devices) {
  private static final long PATIENCE_SECONDS = 30;

  private static final Pattern LINE = Pattern.compile("\\s*(\\d+),\\s*(\\S+),(.*)");

  /**
   * One GPU.
   *
   * @param model with hyphens for spaces and other signs, so that queries can name it
   */
  record Device(String index, String uuid, String model) {}

  static GpuInventory detect() throws InterruptedException {
    return parse(query("index,uuid,name"));
  }

  /** Returns one line with these fields for each GPU; none if the driver does not answer. */
  static String query(String fields) throws InterruptedException {
    try {
      Process query =
          new ProcessBuilder("nvidia-smi", "--query-gpu=" + fields, "--format=csv,noheader")
              .redirectErrorStream(true)
              .start();
      try {
        // It fails if one GPU is broken, and still lists the others.
        return query.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)
            ? new String(query.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
            : "";
      } finally {
        query.destroyForcibly();
      }
    } catch (IOException notInstalled) {
      return "";
    }
  }

  static GpuInventory parse(String answer) {
    return new GpuInventory(
        answer
            .lines()
            .map(LINE::matcher)
            .filter(Matcher::matches)
            .map(line ->
                new Device(
                    line.group(1),
                    line.group(2),
                    line.group(3).replaceAll("[^\\w.]+", " ").strip().replace(' ', '-')))
            .toList());
  }

  /** Finds a GPU by its index, its UUID, or a beginning that only its UUID has. */
  Optional<Device> find(String id) {
    List<Device> begun = devices.stream().filter(each -> each.uuid().startsWith(id)).toList();
    return devices.stream()
        .filter(each -> each.index().equals(id) || each.uuid().equals(id))
        .findFirst()
        .or(() ->
            begun.stream().findFirst().filter(_ -> begun.size() == 1 && id.startsWith("GPU-")));
  }

  /** Empty if the driver does not name one model for all these GPUs. */
  Optional<String> model(List<String> ids) {
    List<Optional<String>> named =
        ids.stream().map(id -> find(id).map(Device::model)).distinct().toList();
    return named.size() == 1 ? named.getFirst() : Optional.empty();
  }
}
