package dev.ordinal.ecscli.compose;

import dev.ordinal.manager.model.TaskDefinition.Volume;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects the volumes of a task while its containers are read. Methods return a volume's name. */
final class Volumes {
  private final String project;
  private final Section file;

  /** Those of the ECS parameters, by name. They replace the Compose file's. */
  private final Map<String, Volume> configured = new TreeMap<>();

  /** By their source in the Compose file: a path or a name. */
  private final Map<String, Volume> used = new LinkedHashMap<>();

  /**
   * @param project the prefix of named volumes
   * @param file the top of the Compose file
   * @param parameters the {@code task_definition} of the ECS parameters
   */
  Volumes(String project, Section file, Section parameters) {
    this.project = project;
    this.file = file;
    file.section("volumes"); // Those that nothing mounts are named.
    Stream.concat(
            parameters.sections("docker_volumes").stream().map(Volumes::ofDocker),
            parameters.sections("efs_volumes").stream().map(Volumes::ofEfs))
        .forEach(volume -> configured.put(volume.name(), volume));
  }

  private static Volume ofDocker(Section given) {
    boolean isCreated = given.get("autoprovision", Forms::flag).orElse(false);
    return docker(given.required("name"), given, given.text("scope").orElse("task"), isCreated);
  }

  private static Volume docker(String name, Section given, String scope, boolean isCreated) {
    var settings =
        new Volume.DockerVolume(
            scope,
            isCreated ? true : null,
            given.text("driver").orElse("local"),
            given.get("driver_opts", Forms::texts).orElse(null),
            given.get("labels", Forms::texts).orElse(null));
    return new Volume(name, null, settings, null, null);
  }

  private static Volume ofEfs(Section given) {
    String point = given.text("access_point").orElse(null);
    String iam = given.text("iam").orElse(null);
    var settings =
        new Volume.EfsVolume(
            given.required("filesystem_id"),
            given.text("root_directory").orElse(null),
            given.text("transit_encryption").orElse(null),
            given.get("transit_encryption_port", Amounts::integer).orElse(null),
            point == null && iam == null ? null : new Volume.EfsAccess(point, iam));
    return new Volume(given.required("name"), null, null, settings, null);
  }

  private String nextName() {
    return "volume-" + used.size();
  }

  /** A volume that is deleted with its task. */
  String anonymous() {
    String name = nextName();
    used.put(":" + name, new Volume(name, null));
    return name;
  }

  String bind(String path) {
    String name = nextName();
    return used.computeIfAbsent(path, _ -> new Volume(name, new Volume.Host(path))).name();
  }

  /**
   * The file of a secret or config, if it is one.
   *
   * @param kind {@code secrets} or {@code configs}
   */
  Optional<String> file(String kind, String name) {
    return file.section(kind).section(name).text("file").map(this::bind);
  }

  String named(String name) {
    return used.computeIfAbsent(
            name, _ -> configured.containsKey(name) ? configured.get(name) : declared(name))
        .name();
  }

  /**
   * A volume that outlives the task. Docker calls it {@code PROJECT_NAME}, unless the file gives it
   * a name or declares it external.
   */
  private Volume declared(String name) {
    Section volume = file.section("volumes").section(name);
    boolean isOldSyntax = volume.peek("external").isObject();
    boolean isExternal = isOldSyntax || volume.get("external", Forms::flag).orElse(false);
    String inDocker =
        volume
            .text("name")
            .or(() -> isOldSyntax ? volume.section("external").text("name") : Optional.empty())
            .filter(given -> !given.isEmpty())
            .orElse(isExternal ? name : project + "_" + name);
    if (!file.section("volumes").keys().contains(name)) {
      file.section("volumes").note(name, "it is not declared; using the volume " + inDocker);
    }
    boolean isPlain =
        volume.text("driver").orElse("local").equals("local")
            && volume.peek("driver_opts").isEmpty()
            && volume.peek("labels").isEmpty();
    if (isPlain && isExternal) {
      // Requiring it would exclude the instances whose agents report no volume drivers.
      volume.note("external", "an instance that lacks %s creates it, empty".formatted(inDocker));
    }
    return isPlain
        ? new Volume(name, new Volume.Host(inDocker))
        : docker(inDocker, volume, "shared", !isExternal);
  }

  /** The volumes that are mounted, then the other ones of the ECS parameters. */
  List<Volume> all() {
    return Stream.concat(used.values().stream(), configured.values().stream()).distinct().toList();
  }
}
