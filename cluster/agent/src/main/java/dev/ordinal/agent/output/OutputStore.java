package dev.ordinal.agent.output;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The output of all containers of an agent, in the folders {@code TASK/CONTAINER}. Thread-safe. */
public final class OutputStore implements TaskOutput, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OutputStore.class);
  private static final int ROTATED_SEGMENTS = 3;

  private final Path folder;
  private final OutputLimits limits;
  private final AtomicLong diskBytes = new AtomicLong();
  private final Set<Thread> copiers = ConcurrentHashMap.newKeySet();

  /** The logs with old files. A full store looks at them for each new task. */
  private final Set<ContainerLog> rotated = ConcurrentHashMap.newKeySet();

  /** By task and container; null until the folder was read. */
  private @Nullable Map<String, Map<String, ContainerLog>> logs;

  /** Creates and reads nothing yet, but closes the folder of an older agent to other users. */
  public OutputStore(Path folder, OutputLimits limits) {
    this.folder = folder.toAbsolutePath();
    this.limits = limits;
    PrivateFolders.close(this.folder);
  }

  /** With the default limits, in a hidden subfolder of {@code parent}. */
  public static OutputStore in(Path parent) {
    return new OutputStore(parent.resolve(".logs"), OutputLimits.DEFAULT);
  }

  public Path folder() {
    return folder;
  }

  /** The path that always leads to the newest file of a container. */
  public Path latest(String task, String container) {
    return folder.resolve(task).resolve(container).resolve(ContainerLog.LATEST);
  }

  /**
   * Runs {@code copier}, which appends a source of a container's output until that ends. It gets a
   * platform thread: a virtual one would keep its carrier for as long as a container floods it.
   */
  public Thread startCopier(String task, String container, Consumer<ContainerLog> copier) {
    ContainerLog log;
    synchronized (this) {
      log = open(task, container);
      log.copierStarted();
    }
    Thread thread = Thread.ofPlatform().daemon().name("output").unstarted(() -> copy(log, copier));
    copiers.add(thread);
    thread.start();
    return thread;
  }

  private void copy(ContainerLog log, Consumer<ContainerLog> copier) {
    try {
      enforceTotal();
      copier.accept(log);
    } finally {
      log.copierEnded();
      copiers.remove(Thread.currentThread());
    }
  }

  private ContainerLog open(String task, String container) {
    return logs()
        .computeIfAbsent(task, _ -> new HashMap<>())
        .computeIfAbsent(
            container, _ -> new ContainerLog(folder.resolve(task).resolve(container), this));
  }

  @Override
  public synchronized Optional<ReadableLog> find(String task, String container) {
    return Optional.ofNullable(logs().getOrDefault(task, Map.of()).get(container))
        .map(log -> new StoredLog(task, container, log));
  }

  @Override
  public synchronized Set<String> tasks() {
    return Set.copyOf(logs().keySet());
  }

  /** Does nothing while a container of the task writes. */
  @Override
  public synchronized void delete(String task) {
    Map<String, ContainerLog> containers = logs().get(task);
    if (containers == null || isWritten(containers)) {
      return;
    }
    logs().remove(task);
    containers.values().forEach(ContainerLog::clear);
    try {
      MoreFiles.deleteRecursively(folder.resolve(task), RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the output of a task cannot be deleted");
    }
  }

  private static boolean isWritten(Map<String, ContainerLog> containers) {
    return containers.values().stream().anyMatch(log -> log.usage().isWritten());
  }

  private Map<String, Map<String, ContainerLog>> logs() {
    if (logs == null) {
      logs = new LinkedHashMap<>();
      for (Path task : PrivateFolders.subfolders(folder)) {
        PrivateFolders.subfolders(task).forEach(container -> load(task, container));
      }
    }
    return logs;
  }

  private void load(Path task, Path container) {
    try {
      open(task.getFileName().toString(), container.getFileName().toString()).load();
    } catch (IOException | UncheckedIOException e) {
      LOG.atWarn().addKeyValue("folder", container).setCause(e).log("output cannot be read");
    }
  }

  OutputLimits limits() {
    return limits;
  }

  void count(ContainerLog log, long bytes, int segments) {
    diskBytes.addAndGet(bytes);
    if (segments >= ROTATED_SEGMENTS) {
      rotated.add(log);
    } else {
      rotated.remove(log);
    }
  }

  /**
   * Drops output until all fits: first old files of the container with the most, so that one that
   * floods pays for it; then whole ended tasks, the oldest first; then even a container's two
   * newest files.
   */
  void enforceTotal() {
    boolean hasDropped = true;
    while (hasDropped && diskBytes.get() > limits.totalBytes()) {
      hasDropped = dropSome();
    }
  }

  private synchronized boolean dropSome() {
    Optional<ContainerLog.Usage> flooding = largest(rotated.stream(), ROTATED_SEGMENTS);
    Optional<String> ended =
        logs().entrySet().stream()
            .filter(task -> !isWritten(task.getValue()))
            .map(Map.Entry::getKey)
            .findFirst();
    if (flooding.isEmpty() && ended.isPresent()) {
      delete(ended.get());
      return true;
    }
    Optional<ContainerLog.Usage> chosen = flooding.or(() -> largest(2)).or(() -> largest(1));
    chosen.ifPresent(usage -> usage.log().dropOldest());
    return chosen.isPresent();
  }

  private Optional<ContainerLog.Usage> largest(int segmentsMin) {
    return largest(
        logs().values().stream().flatMap(containers -> containers.values().stream()), segmentsMin);
  }

  private static Optional<ContainerLog.Usage> largest(Stream<ContainerLog> among, int segmentsMin) {
    return among
        .map(ContainerLog::usage)
        .filter(usage -> usage.segments() >= segmentsMin)
        .max(Comparator.comparingLong(ContainerLog.Usage::diskBytes));
  }

  /** Interrupts the copiers. The files stay. */
  @Override
  public void close() {
    copiers.forEach(Thread::interrupt);
  }
}
