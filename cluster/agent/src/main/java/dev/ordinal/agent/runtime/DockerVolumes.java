package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.manager.model.ContainerDefinition.MountPoint;
import dev.ordinal.manager.model.ContainerDefinition.VolumeFrom;
import dev.ordinal.manager.model.TaskDefinition.Volume.DockerVolume;
import dev.ordinal.manager.model.TaskDefinition.Volume.EfsVolume;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.protocol.PayloadMessage.OfVolume;
import java.util.List;
import java.util.Optional;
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

  /** Adds the container's mounts to its {@code HostConfig}. */
  void mount(PayloadMessage.OfContainer container, ObjectNode host) {
    for (MountPoint mount : container.mountPoints()) {
      OfVolume volume = volume(mount);
      Optional<String> folder = folder(volume);
      if (folder.isPresent()) {
        host.withArrayProperty("Mounts")
            .addObject()
            .put("Type", "volume")
            .put("Source", source(volume))
            .put("Target", mount.containerPath())
            .put("ReadOnly", Boolean.TRUE.equals(mount.readOnly()))
            .putObject("VolumeOptions")
            .put("Subpath", folder.get());
      } else {
        host.withArrayProperty("Binds")
            .add(source(volume) + ":" + mount.containerPath() + mode(mount.readOnly()));
      }
    }
    for (VolumeFrom from : container.volumesFrom()) {
      host.withArrayProperty("VolumesFrom")
          .add(ContainerShape.name(task, from.sourceContainer()) + mode(from.readOnly()));
    }
  }

  private static String mode(@Nullable Boolean readOnly) {
    return Boolean.TRUE.equals(readOnly) ? ":ro" : ":rw";
  }

  /** The names of the volumes that are deleted with the task. */
  List<String> own() {
    return task.volumes().stream()
        .filter(volume -> lasting(volume).isEmpty())
        .map(this::source)
        .toList();
  }

  /** Whether the container mounts a folder within a volume, which needs Docker 26. */
  boolean mountsFolder(PayloadMessage.OfContainer container) {
    return container.mountPoints().stream().anyMatch(mount -> folder(volume(mount)).isPresent());
  }

  /** Creates what the container mounts, where Docker would not, or not with the right settings. */
  void provide(PayloadMessage.OfContainer container, Engine engine)
      throws StartFailed, Engine.Refused, InterruptedException {
    for (MountPoint mount : container.mountPoints()) {
      OfVolume volume = volume(mount);
      if (volume.dockerVolumeConfiguration() != null) {
        create(source(volume), volume.dockerVolumeConfiguration(), engine);
      }
      Optional<String> folder = folder(volume);
      if (folder.isPresent()) {
        createFolder(source(volume), folder.get(), engine);
      }
    }
  }

  private static void create(String name, DockerVolume settings, Engine engine)
      throws StartFailed, Engine.Refused, InterruptedException {
    if (engine.inspect("/volumes/" + Engine.escape(name)).isPresent()) {
      return;
    }
    if (settings.isShared() && !Boolean.TRUE.equals(settings.autoprovision())) {
      throw StartFailed.because(
          "the shared volume %s does not exist on this instance; create it, or set autoprovision"
              .formatted(name));
    }
    ObjectNode request = JsonMapper.shared().createObjectNode();
    request.put("Name", name).put("Driver", settings.driver());
    request.putPOJO("DriverOpts", settings.driverOpts()).putPOJO("Labels", settings.labels());
    JsonNode _ = engine.post("/volumes/create", request);
  }

  /** Docker writes to a volume only through a container; this one is never started. */
  private void createFolder(String volume, String folder, Engine engine)
      throws Engine.Refused, InterruptedException {
    ObjectNode request = JsonMapper.shared().createObjectNode().put("Image", PauseImage.NAME);
    request.putArray("Entrypoint").add(PauseImage.PROGRAM);
    request.putObject("Labels").put(ContainerShape.TASK_LABEL, task.arn());
    request.putObject("HostConfig").putArray("Binds").add(volume + ":/volume");
    String helper =
        "/containers/" + engine.post("/containers/create", request).path("Id").asString();
    try {
      if (!exists(helper + "/archive?path=" + Engine.escape("/volume/" + folder), engine)) {
        TarArchiveEntry entry = new TarArchiveEntry(folder + "/");
        entry.setMode(FOLDER_MODE);
        Request.Builder put = Request.builder().method(Request.Method.PUT);
        put.path(helper + "/archive?path=/volume").bodyBytes(Archives.of(entry, new byte[0]));
        engine.send(put.build(), _ -> true);
      }
    } finally {
      engine.delete(helper);
    }
  }

  private static boolean exists(String path, Engine engine) throws InterruptedException {
    try {
      return engine.send(
          Request.builder().method(Request.Method.GET).path(path).build(), _ -> true);
    } catch (Engine.Refused missing) {
      return false;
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

  /** The path or name of a volume that outlives the task. */
  private static Optional<String> lasting(OfVolume volume) {
    if (volume.efsVolumeConfiguration() != null) {
      return Optional.of("efs-" + volume.efsVolumeConfiguration().fileSystemId());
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
