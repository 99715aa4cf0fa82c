package dev.ordinal.ecscli.compose;

import com.google.common.base.Splitter;
import dev.ordinal.manager.model.ContainerDefinition.MountPoint;
import dev.ordinal.manager.model.ContainerDefinition.VolumeFrom;
import dev.ordinal.manager.model.LinuxParameters;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Reads what a container mounts: volumes, folders, file systems in memory, secrets and configs.
 *
 * @param linux the container's {@code linuxParameters}
 */
record MountKeys(Section service, Volumes volumes, Fields container, Fields linux) {
  /**
   * @param memory the container's MiB; ECS needs a size for each tmpfs, and this is the default
   */
  void read(int memory) {
    List<MountPoint> mounts = new ArrayList<>();
    List<LinuxParameters.Tmpfs> inMemory = new ArrayList<>();
    for (Section mount : service.sections("volumes")) {
      String target = mount.required("target");
      boolean readOnly = mount.get("read_only", Forms::flag).orElse(false);
      if (mount.required("type").equals("tmpfs")) {
        inMemory.add(tmpfs(mount.section("tmpfs"), target, readOnly, memory));
      } else {
        mounts.add(new MountPoint(volume(mount), target, readOnly));
      }
    }
    service
        .get("tmpfs", all -> Forms.list(all).stream().map(each -> tmpfs(each, memory)).toList())
        .ifPresent(inMemory::addAll);
    mounts.addAll(files("secrets", "/run/secrets"));
    mounts.addAll(files("configs", "/"));
    container.set("mountPoints", mounts);
    container.set("volumesFrom", service.list("volumes_from").stream().map(this::from).toList());
    linux.set("tmpfs", inMemory);
  }

  private String volume(Section mount) {
    String type = mount.required("type");
    if (mount.section("volume").keys().contains("subpath")) {
      throw mount.wrong("volume.subpath", "it is not supported; mount the whole volume");
    }
    return switch (type) {
      case "bind" -> volumes.bind(mount.required("source"));
      case "volume" -> mount.text("source").map(volumes::named).orElseGet(volumes::anonymous);
      default -> throw mount.wrong("type", type + " is not supported; use volume, bind or tmpfs");
    };
  }

  private static LinuxParameters.Tmpfs tmpfs(
      Section settings, String target, boolean readOnly, int memory) {
    List<String> options = new ArrayList<>(readOnly ? List.of("ro") : List.of());
    settings.get("mode", MountKeys::octal).ifPresent(mode -> options.add("mode=" + mode));
    int size = settings.get("size", Amounts::mib).filter(mib -> mib > 0).orElse(memory);
    return new LinuxParameters.Tmpfs(target, size, options.isEmpty() ? null : options);
  }

  /** As in Docker Compose, a mode is octal only if it starts with a zero. */
  private static String octal(JsonNode mode) {
    return Forms.text(mode).matches("0o?[0-7]{1,5}")
        ? mode.asString().replaceFirst("^0o?", "")
        : Integer.toOctalString(Amounts.integer(mode));
  }

  /** Reads {@code TARGET[:OPTION,...]}. */
  private static LinuxParameters.Tmpfs tmpfs(String text, int memory) {
    List<String> parts = Splitter.on(':').limit(2).splitToList(text);
    List<String> options = new ArrayList<>();
    int size = memory;
    for (String option : Splitter.on(',').split(parts.size() > 1 ? parts.getLast() : "")) {
      if (option.startsWith("size=")) {
        size = Amounts.mib(StringNode.valueOf(option.substring("size=".length())));
      } else if (!option.isEmpty()) {
        options.add(option);
      }
    }
    return new LinuxParameters.Tmpfs(parts.getFirst(), size, options.isEmpty() ? null : options);
  }

  /** Mounts the secrets or configs that are files, as Docker Compose does. */
  private List<MountPoint> files(String kind, String folder) {
    List<MountPoint> mounts = new ArrayList<>();
    for (Section use : service.sections(kind)) {
      String name = use.required("source");
      String target = new Folder(folder, folder).resolve(use.text("target").orElse(name));
      volumes
          .file(kind, name)
          .ifPresentOrElse(
              volume -> mounts.add(new MountPoint(volume, target, true)),
              () -> service.note(kind, name + " is not mounted, because it has no 'file'"));
    }
    return mounts;
  }

  private VolumeFrom from(String text) {
    String source = text.replaceFirst(":r[ow]$", "");
    if (source.startsWith("container:")) {
      throw service.wrong("volumes_from", "only services are supported, not " + source);
    }
    return new VolumeFrom(ProgramKeys.containerName(source), text.endsWith(":ro"));
  }
}
