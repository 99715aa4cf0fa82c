package dev.ordinal.agent.runtime;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Where an engine on this machine has its data. Each folder can be on a disk of its own.
 *
 * @param images hold the images and the layers of containers
 * @param others hold volumes and logs
 */
record EngineFolders(List<Path> images, List<Path> others) {
  /** Those of an engine whose files the agent cannot see. */
  static final EngineFolders UNSEEN = new EngineFolders(List.of(), List.of());

  private static final String SNAPSHOTTER = "io.containerd.snapshotter.v1";

  /**
   * Finds the folders.
   *
   * @param info the engine's description of itself
   * @param machine the root of the file system
   */
  static EngineFolders of(JsonNode info, Path machine) {
    String own = info.path("DockerRootDir").asString("");
    if (!own.startsWith("/") || !Files.exists(Containerd.on(machine, own))) {
      return UNSEEN;
    }
    Path root = Containerd.on(machine, own);
    String driver = info.path("Driver").asString("");
    if (info.path("DriverStatus")
        .valueStream()
        .noneMatch(row -> row.path(1).asString("").equals(SNAPSHOTTER))) {
      return new EngineFolders(List.of(root.resolve(driver)), List.of(root));
    }
    Path store = Containerd.root(info.at("/Containerd/Address").asString(""), machine);
    return new EngineFolders(
        Files.exists(store)
            ? List.of(
                store.resolve(SNAPSHOTTER + "." + driver),
                store.resolve("io.containerd.content.v1.content"))
            : List.of(root),
        List.of(root));
  }

  /** Why no container can be created; empty: all disks have space. */
  Optional<String> impairment() {
    return Stream.concat(others.stream(), images.stream())
        .flatMap(folder -> DiskSpace.of(folder).impairment().stream())
        .findFirst();
  }

  /** Whether removing images would help a disk that runs short. */
  boolean isShortForImages() {
    return images.stream().map(DiskSpace::of).anyMatch(DiskSpace::isShort);
  }
}
