package dev.ordinal.agent.runtime;

import dev.ordinal.agent.output.OutputStore;
import dev.ordinal.agent.output.PrivateFolders;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.scheduler.chain.ImageNeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Runs containers as child processes. Images are not used, so it refuses a container that needs its
 * image, unless it is a stand-in. A container without a command then waits until it is stopped.
 *
 * <p>Processes share the machine's network. The variable {@code PORT_N} has the port to use in
 * place of the container's port N.
 */
public final class ProcessRuntime implements ContainerRuntime {

  /** No task has this ID. */
  private static final String ROLES = "ordinal.roles";

  private final Path folder;
  private final Duration patience;
  private final OutputStore output;
  private final RoleFiles roles;
  private final boolean hasGpus;
  private final ProcessTags tags;
  private final TaskFolders folders;
  private volatile boolean isStandIn;

  /** The latest processes of the containers of unfinished tasks, by the container's folder. */
  private final ConcurrentMap<Path, ProcessFamily> running = new ConcurrentHashMap<>();

  /**
   * @param folder gets a folder for each container, and one with their output
   * @param patience how long a process without a {@code stopTimeout} may take to stop
   */
  public ProcessRuntime(Path folder, Duration patience) {
    this(folder, patience, OutputStore.in(folder));
  }

  /** The same with another place for the output, or other limits. */
  public ProcessRuntime(Path folder, Duration patience, OutputStore output) {
    this(folder, patience, output, false);
  }

  /** The same for an instance that may offer GPUs, which other tasks must not see. */
  public ProcessRuntime(Path folder, Duration patience, OutputStore output, boolean hasGpus) {
    this(folder, patience, output, hasGpus, ProcessTags::best);
  }

  ProcessRuntime(
      Path folder,
      Duration patience,
      OutputStore output,
      boolean hasGpus,
      ProcessTags.Finder tagging) {
    this.tags = new ProcessTags(tagging);
    this.hasGpus = hasGpus;
    this.output = output;
    this.folder = folder;
    this.roles = new RoleFiles(folder.resolve(ROLES), false);
    this.patience = patience;
    this.folders = new TaskFolders(folder, this::isInUse);
    closeOldFolders(folder);
  }

  /** Makes it run every container, for a trial on one machine. Call it before its agent starts. */
  public ProcessRuntime asStandIn() {
    isStandIn = true;
    return this;
  }

  boolean isStandIn() {
    return isStandIn;
  }

  /** Agents up to 0.4.0 let all users read the folders of containers. */
  private static void closeOldFolders(Path folder) {
    for (Path task : PrivateFolders.subfolders(folder)) {
      PrivateFolders.subfolders(task).stream()
          .filter(home -> Files.exists(home.resolve(ProcessOutput.FILE), LinkOption.NOFOLLOW_LINKS))
          .forEach(PrivateFolders::close);
    }
  }

  boolean hasGpus() {
    return hasGpus;
  }

  @Override
  public boolean isShuttingDown() throws InterruptedException {
    return Boot.isEnding();
  }

  @Override
  public List<Attribute> capabilities() {
    List<Attribute> own = new ArrayList<>(Capabilities.ofProcesses());
    own.add(Attribute.of(Capabilities.SERVER_CHECKS, null));
    if (isStandIn) {
      own.add(Attribute.of(ImageNeed.STAND_IN, null));
    }
    return Platform.withThisHost(Platform.ofThisMachine(own));
  }

  @Override
  public Optional<String> impairment() {
    return DiskSpace.obstacleToWriting(folder);
  }

  /** A GPU is only a variable for a process, so it cannot fail a start. */
  @Override
  public Optional<String> tryStart(Optional<String> gpu) throws InterruptedException {
    if (gpu.isPresent() || HostPrograms.find("true").isEmpty()) {
      return Optional.empty();
    }
    try {
      Path home = Files.createTempDirectory(Files.createDirectories(folder), "trial");
      try {
        ProcessLauncher.Launched trial =
            new ProcessLauncher(home, tags)
                .launch(List.of("true"), ProcessBuilder.Redirect.DISCARD);
        int code = trial.process().waitFor();
        trial.family().kill();
        return code == 0 ? Optional.empty() : Optional.of("true has exited with " + code);
      } finally {
        Files.delete(home);
      }
    } catch (IOException e) {
      return Optional.of(e.toString());
    }
  }

  @Override
  public TaskSandbox sandbox(PayloadMessage.OfTask task) {
    return new ProcessSandbox(task, folder.resolve(ContainerSettings.id(task.arn())), this);
  }

  @Override
  public Optional<RoleFiles> roleFiles() {
    return Optional.of(roles);
  }

  RoleFiles roles() {
    return roles;
  }

  @Override
  public OutputStore output() {
    return output;
  }

  ProcessTags tags() {
    return tags;
  }

  Duration patience() {
    return patience;
  }

  void started(Path home, ProcessFamily family) {
    running.put(home, family);
  }

  /** Keeps the container's folder for a day from now, however long it was unchanged. */
  void ended(Path home) {
    boolean _ = home.toFile().setLastModified(System.currentTimeMillis());
    running.remove(home);
  }

  /** Keeps the task's folder for {@link #sweep}. */
  @Override
  public void forget(String task) {
    roles.release(task);
    folders.endReported(ContainerSettings.id(task));
  }

  @Override
  public void sweep(Instant now) {
    folders.sweep(now);
    roles.sweep(id -> isInUse(folder.resolve(id)));
  }

  private boolean isInUse(Path task) {
    return task.toAbsolutePath().equals(output.folder())
        || task.endsWith(ROLES)
        || running.keySet().stream().anyMatch(home -> home.startsWith(task));
  }

  @Override
  public void close() {
    running.values().forEach(ProcessFamily::kill);
    tags.close();
  }
}
