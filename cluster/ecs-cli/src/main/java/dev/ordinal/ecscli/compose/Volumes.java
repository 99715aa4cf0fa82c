package dev.ordinal.ecscli.compose;

import dev.ordinal.manager.model.ContainerDefinition.MountPoint;
import dev.ordinal.manager.model.TaskDefinition.Volume;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Collects the volumes of a task while its containers are read. */
final class Volumes {
  private final String project;
  private final JsonNode declared;
  private final ComposeContext around;

  /** By their source in the Compose file: a path or a name. */
  private final Map<String, Volume> volumes = new LinkedHashMap<>();

  /**
   * @param project the prefix of named volumes
   * @param declared the file's {@code volumes} section
   */
  Volumes(String project, JsonNode declared, ComposeContext around) {
    this.project = project;
    this.declared = declared;
    this.around = around;
  }

  /** Reads a mount of a container: {@code [SOURCE:]TARGET[:ro|rw]}, or a map with these. */
  MountPoint mount(JsonNode volume) {
    if (volume.isObject()) {
      Optional<String> source = volume.optional("source").map(Forms::text);
      String target = Forms.text(volume.path("target"));
      return mount(source, target, volume.path("read_only").asBoolean(false));
    }
    List<String> parts = new ArrayList<>(List.of(Forms.text(volume).split(":")));
    boolean readOnly = parts.size() > 1 && parts.getLast().equals("ro");
    if (parts.size() > 1 && (readOnly || parts.getLast().equals("rw"))) {
      parts.removeLast();
    }
    return switch (parts.size()) {
      case 1 -> mount(Optional.empty(), parts.getFirst(), readOnly);
      case 2 -> mount(Optional.of(parts.getFirst()), parts.getLast(), readOnly);
      default ->
          throw new IllegalArgumentException("a volume is SOURCE:TARGET[:ro], not " + volume);
    };
  }

  private MountPoint mount(Optional<String> source, String target, boolean readOnly) {
    String next = "volume-" + volumes.size();
    Volume volume =
        volumes.computeIfAbsent(
            source.orElse(next),
            key -> {
              if (source.isEmpty()) {
                return new Volume(next, null);
              }
              return isPath(key)
                  ? new Volume(next, new Volume.Host(around.resolve(atHome(key))))
                  : new Volume(key, new Volume.Host(lasting(key)));
            });
    return new MountPoint(volume.name(), target, readOnly);
  }

  private static boolean isPath(String source) {
    return source.startsWith("/") || source.startsWith(".") || source.startsWith("~");
  }

  private String atHome(String path) {
    String home = around.variables().getOrDefault("HOME", "~");
    return path.equals("~") || path.startsWith("~/") ? home + path.substring(1) : path;
  }

  /**
   * The name of a persistent volume in the container engine: {@code PROJECT_NAME}, as in Compose,
   * unless the file gives it a name or declares it external.
   */
  private String lasting(String name) {
    JsonNode volume = declared.path(name);
    JsonNode external = volume.path("external");
    String given = volume.path("name").asString(external.path("name").asString(""));
    if (!given.isEmpty()) {
      return given;
    }
    return external.isObject() || external.asBoolean(false) ? name : project + "_" + name;
  }

  List<Volume> all() {
    return List.copyOf(volumes.values());
  }
}
