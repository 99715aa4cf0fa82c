package dev.ordinal.agent.runtime;

import com.google.common.collect.Maps;
import dev.ordinal.manager.network.FileSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/**
 * Finds out which file systems the machine can provide. For one thread, which never blocks here.
 */
final class MountChecks {
  private static final Duration FOLDER_PAUSE = Duration.ofSeconds(5);
  private static final Duration TRIAL_PAUSE = Duration.ofMinutes(1);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final DockerRuntime runtime;
  private final Runnable onResult;

  /** The last check of each source. A dead server can block one, and then no other begins. */
  private final Map<FileSource, Check> checks = new HashMap<>();

  /** Why each source cannot be mounted, by its fingerprint; empty: it can. */
  private final SortedMap<String, Optional<String>> results = new TreeMap<>();

  /** The folders of the local volumes whose files a source hides, by the volumes' names. */
  private final Map<String, String> hidden = new ConcurrentHashMap<>();

  private record Check(Future<Optional<String>> result, long begunNanos) {}

  MountChecks(DockerRuntime runtime, Runnable onResult) {
    this.runtime = runtime;
    this.onResult = onResult;
  }

  /** Collects results, and begins the checks that are due. */
  void advance(Map<String, FileSource> fileSystems) {
    checks.keySet().retainAll(fileSystems.values());
    results.keySet().retainAll(fileSystems.values().stream().map(FileSource::fingerprint).toList());
    hidden.keySet().retainAll(fileSystems.keySet().stream().map(FileSource::localVolume).toList());
    fileSystems.forEach((id, source) -> {
      Check check = checks.computeIfAbsent(source, _ -> begin(id, source));
      Duration age = Duration.ofNanos(System.nanoTime() - check.begunNanos());
      Future<Optional<String>> result = check.result();
      if (result.isDone()) {
        results.put(
            source.fingerprint(),
            result.state() == Future.State.SUCCESS
                ? result.resultNow()
                : Optional.of(String.valueOf(result.exceptionNow().getMessage())));
        if (age.compareTo(source.server() == null ? FOLDER_PAUSE : TRIAL_PAUSE) > 0) {
          checks.put(source, begin(id, source));
        }
      } else if (age.compareTo(PATIENCE) > 0) {
        results.put(source.fingerprint(), Optional.of(source + " does not answer"));
      }
    });
  }

  List<String> passed() {
    return List.copyOf(Maps.filterValues(results, Optional::isEmpty).keySet());
  }

  SortedMap<String, String> failed() {
    SortedMap<String, String> all = new TreeMap<>(hidden);
    results.forEach((source, result) -> result.ifPresent(why -> all.put(source, why)));
    return all;
  }

  private Check begin(String id, FileSource source) {
    FutureTask<Optional<String>> check =
        new FutureTask<>(() -> {
          noteHidden(FileSource.localVolume(id), source);
          return source.server() == null && runtime.isHere()
              ? obstacle(Path.of(source.path()))
              : new DockerTrial(runtime).mount(DockerVolumes.provide(id, source, runtime.engine()));
        });
    Thread.ofPlatform()
        .daemon()
        .name("mount check")
        .start(() -> {
          check.run();
          onResult.run();
        });
    return new Check(check, System.nanoTime());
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

  /** Why a task must not use this folder as a shared file system; empty: it may. */
  static Optional<String> obstacle(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      // That is what a mount point looks like when its mount has failed.
      boolean isBare =
          files.findAny().isEmpty()
              && Files.getFileStore(folder).equals(Files.getFileStore(folder.resolve("..")));
      return isBare
          ? Optional.of(
              "%s is empty and no mount point; mount it, or put a file into it".formatted(folder))
          : Optional.empty();
    } catch (IOException | UncheckedIOException unreadable) {
      return Optional.of("%s is not a folder that the agent can read; mount it".formatted(folder));
    }
  }
}
