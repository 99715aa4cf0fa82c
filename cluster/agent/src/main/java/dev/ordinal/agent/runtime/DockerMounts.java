package dev.ordinal.agent.runtime;

import com.google.common.collect.Sets;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.common.Host;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.network.FileSource;
import dev.ordinal.manager.placement.LocalVolumes;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Looks at the mounts of a machine with Docker, and at those of its containers. */
final class DockerMounts implements MountChecks.Sources {
  private final DockerRuntime runtime;
  private final KnownFolders folders;

  /** The folders of the local volumes whose files a source hides, by the volumes' names. */
  private final Map<String, String> hidden = new ConcurrentHashMap<>();

  DockerMounts(DockerRuntime runtime, Path folder) {
    this.runtime = runtime;
    this.folders = new KnownFolders(folder.resolve("folders"));
  }

  @Override
  public Finding check(String id, FileSource source) throws IOException, InterruptedException {
    noteHidden(FileSource.localVolume(id), source);
    return source.server() == null && runtime.isHere()
        ? folders.ofFileSystem(source.path())
        : new DockerTrial(runtime)
            .mount(source)
            .map(Finding::broken)
            .orElse(Finding.of(Finding.State.READABLE));
  }

  private void noteHidden(String volume, FileSource source) throws InterruptedException {
    Optional<String> folder =
        runtime
            .engine()
            .tryFind("/volumes/" + Engine.escape(volume))
            .map(found ->
                found.at("/Options/device").asString(found.path("Mountpoint").asString("")))
            .filter(path -> !path.equals(source.path()) && !path.equals(":" + source.path()));
    hidden.compute(volume, (_, _) -> folder.orElse(null));
  }

  /** Returns the folders whose files the sources of these file systems hide, by volume. */
  SortedMap<String, String> hiddenBy(Set<String> fileSystems) {
    hidden.keySet().retainAll(fileSystems.stream().map(FileSource::localVolume).toList());
    return new TreeMap<>(hidden);
  }

  /** Throws unless the machine has the file systems of a task, and the data of its service. */
  void require(PayloadMessage.OfTask task) throws StartFailed, InterruptedException {
    for (FileSource source : task.provisions().fileSystems().values()) {
      if (source.server() == null && runtime.isHere()) {
        Finding found = look(() -> folders.ofFileSystem(source.path()));
        if (found.is(Finding.State.BROKEN)) {
          throw StartFailed.here(found.why());
        }
      }
    }
    for (String source : Sets.intersection(sources(task), Set.copyOf(task.provisions().held()))) {
      Optional<String> loss = loss(service(task).orElse(""), source);
      if (loss.isPresent()) {
        throw StartFailed.because(
            ("the service has data on this instance, but %s, or give the data up with"
                    + " 'ordinal cluster volume --release'")
                .formatted(loss.get()));
      }
    }
  }

  private Optional<String> loss(String service, String source)
      throws StartFailed, InterruptedException {
    if (LocalVolumes.isPath(source)) {
      return Optional.of(look(here(source, _ -> folders.ofData(service, source))))
          .filter(found -> found.is(Finding.State.BROKEN))
          .map(Finding::why);
    }
    try {
      return runtime.engine().find("/volumes/" + Engine.escape(source)).isPresent()
          ? Optional.empty()
          : Optional.of("the volume %s is missing; restore it".formatted(source));
    } catch (Engine.Refused refused) {
      throw StartFailed.here(String.valueOf(refused.getMessage()));
    }
  }

  /** Remembers the paths of a service's task that has started, for {@link #require}. */
  void noteStart(PayloadMessage.OfTask task, boolean isAdopted) throws InterruptedException {
    String service = service(task).orElse(null);
    for (String source : sources(task)) {
      if (service != null && LocalVolumes.isPath(source) && runtime.isHere()) {
        var _ =
            MountProbe.once(
                Host.system(),
                Duration.ofSeconds(1),
                () -> folders.note(service, source, isAdopted));
      }
    }
  }

  private static Optional<String> service(PayloadMessage.OfTask task) {
    return Optional.ofNullable(task.ordinalLaunch()).map(launch -> launch.serviceName());
  }

  private static Set<String> sources(PayloadMessage.OfTask task) {
    return task.volumes().stream()
        .flatMap(volume -> new DockerVolumes(task).lasting(volume).stream())
        .map(LocalVolumes::normal)
        .collect(Collectors.toSet());
  }

  private static Finding look(Callable<Finding> check) throws InterruptedException {
    return MountProbe.once(Host.system(), MountProbe.PATIENCE, check)
        .orElse(Finding.broken("its mount does not answer"));
  }

  /** Returns the lasting volumes of a container that the engine describes so. */
  List<MountChecks.Mount> of(ContainerSettings container, JsonNode described)
      throws InterruptedException {
    List<MountChecks.Mount> mounts = new ArrayList<>();
    PayloadMessage.OfTask task = container.task();
    for (ContainerDefinition.MountPoint point : container.container().mountPoints()) {
      String inside = LocalVolumes.normal(String.valueOf(point.containerPath()));
      Optional<String> outside =
          described
              .path("Mounts")
              .valueStream()
              .filter(
                  each -> LocalVolumes.normal(each.path("Destination").asString("")).equals(inside))
              .map(each -> each.path("Source").asString(""))
              .filter(LocalVolumes::isPath)
              .findFirst();
      Callable<Finding> fromInside =
          here(
              "/proc/%s/root%s".formatted(described.at("/State/Pid").asLong(0), inside),
              Folders::read);
      Callable<Finding> fromOutside = here(outside.orElse(""), Folders::examine);
      task.volumes().stream()
          .filter(volume -> volume.name().equals(point.sourceVolume()))
          .filter(volume -> new DockerVolumes(task).lasting(volume).isPresent())
          .map(volume ->
              new MountChecks.Mount(volume.name(), fileSystem(volume), fromInside, fromOutside))
          .forEach(mounts::add);
    }
    return mounts;
  }

  private Callable<Finding> here(String path, Function<Path, Finding> look)
      throws InterruptedException {
    boolean isVisible = runtime.isHere() && !path.isEmpty();
    return () -> {
      try {
        return isVisible ? look.apply(Path.of(path)) : Finding.of(Finding.State.UNKNOWN);
      } catch (InvalidPathException unnameable) {
        return Finding.of(Finding.State.UNKNOWN);
      }
    };
  }

  private static @Nullable String fileSystem(PayloadMessage.OfVolume volume) {
    return volume.efsVolumeConfiguration() == null
        ? null
        : volume.efsVolumeConfiguration().fileSystemId();
  }
}
