package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.manager.model.ContainerDefinition.MountPoint;
import dev.ordinal.manager.model.ContainerDefinition.VolumeFrom;
import dev.ordinal.manager.model.TaskDefinition.Volume.DockerVolume;
import dev.ordinal.manager.model.TaskDefinition.Volume.EfsVolume;
import dev.ordinal.manager.network.FileSource;
import dev.ordinal.manager.placement.LocalVolumes;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.protocol.PayloadMessage.OfVolume;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The volumes of a task in Docker. A volume that ends with the task has the task's ID in its name,
 * so no other can be deleted by mistake.
 */
record DockerVolumes(PayloadMessage.OfTask task) {
  /** Any user of a task may write to a new folder of a file system. */
  private static final int FOLDER_MODE = 0b100_000_111_111_111;

  private static final String LOCAL = "local";
  private static final String IN_PAUSE = "/volumes/";

  /** The label of a volume that an agent has created from a definition. */
  private static final String PROVISIONED = "ordinal.provisioned";

  /**
   * Adds the container's mounts to its {@code HostConfig}.
   *
   * @param folders as {@link #provide} returned them
   */
  void mount(PayloadMessage.OfContainer container, Map<String, String> folders, ObjectNode host) {
    for (MountPoint mount : container.mountPoints()) {
      String source = folders.getOrDefault(mount.sourceVolume(), source(volume(mount)));
      if (fileSource(volume(mount)).isPresent()) {
        ObjectNode _ =
            addMount(host, source, String.valueOf(mount.containerPath()))
                .put("ReadOnly", Boolean.TRUE.equals(mount.readOnly()));
      } else {
        // Docker would fill an empty volume from the image, even a read-only one.
        String copy = task.sandbox().isPresent() && !LocalVolumes.isPath(source) ? ",nocopy" : "";
        host.withArrayProperty("Binds")
            .add(source + ":" + mount.containerPath() + mode(mount.readOnly()) + copy);
      }
    }
    for (VolumeFrom from : container.volumesFrom()) {
      host.withArrayProperty("VolumesFrom")
          .add(ContainerShape.name(task, from.sourceContainer()) + mode(from.readOnly()));
    }
  }

  /** Docker neither creates the missing path of such a mount, nor fills a volume from the image. */
  private static ObjectNode addMount(ObjectNode host, String source, String target) {
    ObjectNode mount = host.withArrayProperty("Mounts").addObject();
    mount.put("Source", source).put("Target", target);
    if (LocalVolumes.isPath(source)) {
      return mount.put("Type", "bind");
    }
    mount.putObject("VolumeOptions").put("NoCopy", true);
    return mount.put("Type", "volume");
  }

  /** Gives a trial container a mount of a file system, which ends with that container. */
  static void mountInTrial(FileSource source, ObjectNode host) {
    ObjectNode mount = addMount(host, source.server() == null ? source.path() : "", "/volume");
    if (source.server() != null) {
      mount
          .withObject("/VolumeOptions/DriverConfig")
          .put("Name", LOCAL)
          .set("Options", nfs(source));
    }
  }

  private Optional<FileSource> fileSource(OfVolume volume) {
    return Optional.ofNullable(volume.efsVolumeConfiguration())
        .map(efs -> task.provisions().fileSystems().get(efs.fileSystemId()));
  }

  private static String mode(@Nullable Boolean readOnly) {
    return Boolean.TRUE.equals(readOnly) ? ":ro" : ":rw";
  }

  /** Whether the task uses only a folder of some file system. */
  boolean needPause() {
    return task.volumes().stream().anyMatch(volume -> folder(volume).isPresent());
  }

  /**
   * Gives the pause container each such file system. That keeps a remote volume mounted on the
   * host, where the other containers get the folder from.
   */
  void mountInPause(ObjectNode host) {
    Map<String, String> sources = new TreeMap<>();
    task.volumes().stream()
        .filter(volume -> folder(volume).isPresent())
        .forEach(volume -> sources.put(inPause(volume), source(volume)));
    sources.forEach((target, source) -> addMount(host, source, target));
  }

  /** It must not change, because an agent takes over the pause containers of the last release. */
  private String inPause(OfVolume volume) {
    String id = Objects.requireNonNull(volume.efsVolumeConfiguration()).fileSystemId();
    return IN_PAUSE
        + fileSource(volume)
            .map(source -> "ordinal-%s-%s".formatted(id, source.fingerprint()))
            .orElse(FileSource.localVolume(id));
  }

  /**
   * Creates what the container mounts, where Docker would not, or not with the right settings.
   *
   * @return the paths on the host of the volumes that are folders of a file system, by name
   */
  Map<String, String> provide(PayloadMessage.OfContainer container, Engine engine)
      throws StartFailed, Engine.Refused, InterruptedException {
    Map<String, String> folders = new HashMap<>();
    for (MountPoint mount : container.mountPoints()) {
      OfVolume volume = volume(mount);
      if (volume.dockerVolumeConfiguration() != null) {
        create(source(volume), volume.dockerVolumeConfiguration(), engine);
      }
      Optional<String> folder = folder(volume);
      if (folder.isPresent()) {
        createFolder(volume, folder.get(), engine);
        folders.put(volume.name(), onHost(source(volume), engine) + "/" + folder.get());
      }
    }
    return folders;
  }

  private static String onHost(String source, Engine engine)
      throws Engine.Refused, InterruptedException {
    return LocalVolumes.isPath(source)
        ? source
        : engine
            .call(Request.Method.GET, "/volumes/" + Engine.escape(source))
            .path("Mountpoint")
            .asString();
  }

  /** Creates the volumes of the file systems that Docker mounts. It would create empty ones. */
  void provideFileSystems(Engine engine) throws StartFailed, InterruptedException {
    for (Map.Entry<String, FileSource> each : task.provisions().fileSystems().entrySet()) {
      if (each.getValue().server() == null) {
        continue;
      }
      String name = nfsVolume(each.getKey());
      ObjectNode request = JsonMapper.shared().createObjectNode().put("Name", name);
      try {
        JsonNode _ =
            engine.post("/volumes/create", request.set("DriverOpts", nfs(each.getValue())));
      } catch (Engine.Refused refused) {
        throw StartFailed.here(
            "the volume %s cannot be created: %s".formatted(name, refused.getMessage()));
      }
    }
  }

  private String nfsVolume(String id) {
    return ContainerShape.name(task, "ordinal.nfs-" + id);
  }

  private static ObjectNode nfs(FileSource source) {
    String options = source.options().isEmpty() ? "" : "," + source.options();
    return JsonMapper.shared()
        .createObjectNode()
        .put("type", "nfs")
        .put("o", "addr=" + source.server() + options)
        .put("device", ":" + source.path());
  }

  private static void create(String name, DockerVolume settings, Engine engine)
      throws StartFailed, Engine.Refused, InterruptedException {
    Optional<JsonNode> present = engine.find("/volumes/" + Engine.escape(name));
    if (present.isPresent()) {
      requireSame(present.get(), settings);
      return;
    }
    if (settings.isShared() && !Boolean.TRUE.equals(settings.autoprovision())) {
      throw StartFailed.because(
          "the shared volume %s does not exist on this instance; create it, or set autoprovision"
              .formatted(name));
    }
    ObjectNode request = JsonMapper.shared().createObjectNode();
    request.put("Name", name).put("Driver", settings.driver());
    request.putPOJO("DriverOpts", settings.driverOpts());
    ObjectNode labels = request.putObject("Labels").put(PROVISIONED, "");
    Optional.ofNullable(settings.labels()).ifPresent(own -> own.forEach(labels::put));
    requireSame(engine.post("/volumes/create", request), settings); // Another task may be faster.
  }

  /**
   * Docker cannot change a volume. The values of options may be secret, so only their names show.
   */
  private static void requireSame(JsonNode volume, DockerVolume settings) throws StartFailed {
    Map<String, String> wanted = Objects.requireNonNullElse(settings.driverOpts(), Map.of());
    Map<String, String> options = new TreeMap<>();
    volume.path("Options").forEachEntry((key, value) -> options.put(key, value.asString("")));
    String driver = volume.path("Driver").asString("");
    // A definition may only name a volume that another has set up.
    boolean onlyNames =
        wanted.isEmpty()
            && !(volume.path("Labels").has(PROVISIONED)
                && Boolean.TRUE.equals(settings.autoprovision()));
    // The engine does not know the options of a plugin's volume that another machine has created.
    boolean areHidden = options.isEmpty() && !driver.equals(LOCAL);
    SortedSet<String> differing = new TreeSet<>(Sets.union(wanted.keySet(), options.keySet()));
    differing.removeIf(
        key -> onlyNames || areHidden || Objects.equals(wanted.get(key), options.get(key)));
    if (!DockerRuntime.driver(driver).equals(DockerRuntime.driver(settings.driver()))
        && !(onlyNames && settings.driver().equals(LOCAL))) {
      throw differs(volume, "the driver %s, not %s".formatted(driver, settings.driver()));
    } else if (!differing.isEmpty()) {
      throw differs(volume, "other driverOpts (%s)".formatted(String.join(", ", differing)));
    }
  }

  private static StartFailed differs(JsonNode volume, String how) {
    return StartFailed.here(
        ("the volume %s exists on this instance with %s;"
                + " give the new one another name, or save the data and run 'docker volume rm'")
            .formatted(volume.path("Name").asString(), how));
  }

  /** Refuses a symbolic link, which another task may have made: it could lead out of the volume. */
  private void createFolder(OfVolume volume, String folder, Engine engine)
      throws StartFailed, Engine.Refused, InterruptedException {
    String files = DockerSandbox.path(task, ContainerShape.PAUSE) + "/archive?path=";
    String parent = inPause(volume);
    for (String name : Splitter.on('/').split(folder)) {
      Optional<JsonNode> found = engine.stat(files + Engine.escape(parent + "/" + name));
      if (found.isEmpty()) {
        TarArchiveEntry entry = new TarArchiveEntry(name + "/");
        entry.setMode(FOLDER_MODE);
        Request.Builder put = Request.builder().method(Request.Method.PUT);
        put.path(files + Engine.escape(parent)).bodyBytes(Archives.of(entry, new byte[0]));
        engine.send(put.build(), _ -> true);
      } else if (!found.get().path("linkTarget").asString("").isEmpty()) {
        throw StartFailed.because(
            "rootDirectory %s leads through a symbolic link in %s"
                .formatted(folder, volume.name()));
      }
      parent += "/" + name;
    }
  }

  private OfVolume volume(MountPoint mount) {
    return task.volumes().stream()
        .filter(volume -> volume.name().equals(mount.sourceVolume()))
        .findFirst()
        .orElseThrow();
  }

  private String source(OfVolume volume) {
    return lasting(volume).orElseGet(() -> ContainerShape.name(task, volume.name()));
  }

  /**
   * The path or name of a volume whose data outlives the task. Each task mounts a file system anew:
   * Docker would give all users of one volume its first mount, even after that has died.
   */
  Optional<String> lasting(OfVolume volume) {
    if (volume.efsVolumeConfiguration() != null) {
      String id = volume.efsVolumeConfiguration().fileSystemId();
      return Optional.of(
          fileSource(volume)
              .map(source -> source.server() == null ? source.path() : nfsVolume(id))
              .orElse(FileSource.localVolume(id)));
    }
    if (volume.dockerVolumeConfiguration() != null) {
      boolean isShared = volume.dockerVolumeConfiguration().isShared();
      return isShared ? Optional.of(volume.name()) : Optional.empty();
    }
    return Optional.ofNullable(volume.host())
        .map(host -> host.sourcePath())
        .filter(path -> !path.isEmpty());
  }

  /** The relative path of the folder of a file system that is mounted; empty: all of it. */
  private static Optional<String> folder(OfVolume volume) {
    return Optional.ofNullable(volume.efsVolumeConfiguration())
        .map(EfsVolume::folder)
        .filter(path -> !path.isEmpty());
  }
}
