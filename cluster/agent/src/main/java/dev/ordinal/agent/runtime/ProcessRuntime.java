package dev.ordinal.agent.runtime;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs containers as child processes. Images are not used. A container without a command just waits
 * until it is stopped.
 *
 * <p>Processes share the machine's network. The variable {@code PORT_N} has the port to use in
 * place of the container's port N.
 */
public final class ProcessRuntime implements ContainerRuntime {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessRuntime.class);
  private static final List<String> WAIT = List.of("sleep", "infinity");

  /** The output of a task can be read for as long as the manager describes it by default. */
  private static final Duration KEPT = Duration.ofDays(1);

  /** Between two looks at all folders. */
  private static final Duration PAUSE = Duration.ofHours(1);

  private final Path folder;
  private final Duration patience;

  /** By the container's folder. */
  private final ConcurrentMap<Path, ProcessFamily> running = new ConcurrentHashMap<>();

  /** When {@link #forget} last looked; 0: never. */
  private long sweptNanos;

  /**
   * @param folder gets a folder for each container, with its output
   * @param patience how long a process may take to stop
   */
  public ProcessRuntime(Path folder, Duration patience) {
    this.folder = folder;
    this.patience = patience;
  }

  @Override
  public RunningContainer start(PayloadMessage.OfTask task, PayloadMessage.OfContainer container)
      throws StartFailed {
    HostPorts ports = new HostPorts();
    try {
      return start(task, container, ports);
    } catch (StartFailed | RuntimeException failed) {
      ports.release();
      throw failed;
    }
  }

  private RunningContainer start(
      PayloadMessage.OfTask task, PayloadMessage.OfContainer container, HostPorts ports)
      throws StartFailed {
    List<NetworkBinding> bindings = container.portMappings().stream().map(ports::bind).toList();
    Path home = home(task, container);
    ProcessBuilder builder = new ProcessBuilder(command(container)).redirectErrorStream(true);
    Map<String, String> environment = builder.environment();
    environment.putAll(container.environment());
    for (NetworkBinding binding : bindings) {
      environment.put("PORT_" + binding.containerPort(), Integer.toString(binding.hostPort()));
    }
    try {
      if (Files.exists(home)) {
        kill(home);
        throw new StartFailed("ContainerVanishedError: its process ended with an earlier agent");
      }
      Files.createDirectories(home);
      File output = home.resolve("output").toFile();
      Process process = builder.directory(home.toFile()).redirectOutput(output).start();
      ProcessFamily family = new ProcessFamily(process.toHandle());
      family.note(home);
      running.put(home, family);
      return new RunningContainer(
          bindings,
          process.onExit().thenApply(ended -> exit(ended, home, ports)),
          () -> family.stop(patience));
    } catch (IOException e) {
      throw new StartFailed("CannotStartContainerError: " + e.getMessage());
    }
  }

  /** Kills the process of an earlier agent, if any, as processes must not outlive their agent. */
  @Override
  public Optional<RunningContainer> known(
      PayloadMessage.OfTask task, PayloadMessage.OfContainer container) {
    try {
      kill(home(task, container));
    } catch (IOException e) {
      throw new UncheckedIOException("the record of an earlier agent cannot be read", e);
    }
    return Optional.empty();
  }

  private static void kill(Path home) throws IOException {
    ProcessFamily.killNoted(home);
    keepFromNow(home);
  }

  private int exit(Process ended, Path home, HostPorts ports) {
    ports.release();
    keepFromNow(home);
    running.remove(home);
    return ended.exitValue();
  }

  /** The output of a process that has just ended is kept, however long it was silent. */
  private static void keepFromNow(Path home) {
    boolean _ = home.toFile().setLastModified(System.currentTimeMillis());
  }

  /** Deletes the folders of all tasks that ended a day ago, also with an earlier agent. */
  @Override
  public synchronized void forget(PayloadMessage.OfTask task) {
    if (sweptNanos != 0 && System.nanoTime() - sweptNanos < PAUSE.toNanos()) {
      return;
    }
    sweptNanos = System.nanoTime();
    try (DirectoryStream<Path> tasks = Files.newDirectoryStream(folder, Files::isDirectory)) {
      tasks.forEach(this::deleteIfOld);
    } catch (IOException | DirectoryIteratorException e) {
      LOG.atWarn().setCause(e).log("the folders of ended tasks cannot be listed");
    }
  }

  private void deleteIfOld(Path task) {
    try {
      if (running.keySet().stream().noneMatch(home -> home.startsWith(task)) && isOld(task)) {
        MoreFiles.deleteRecursively(task, RecursiveDeleteOption.ALLOW_INSECURE);
      }
    } catch (IOException | UncheckedIOException e) {
      LOG.atWarn().setCause(e).log("the folder of an ended task cannot be deleted");
    }
  }

  private static boolean isOld(Path task) throws IOException {
    long kept = System.currentTimeMillis() - KEPT.toMillis();
    try (Stream<Path> files = Files.walk(task, 2)) {
      return files.allMatch(file -> file.toFile().lastModified() < kept);
    }
  }

  private Path home(PayloadMessage.OfTask task, PayloadMessage.OfContainer container) {
    String name = task.arn().substring(task.arn().lastIndexOf('/') + 1);
    return folder.resolve(name).resolve(container.name());
  }

  private static List<String> command(PayloadMessage.OfContainer container) {
    List<String> command = new ArrayList<>();
    if (container.entryPoint() != null) {
      command.addAll(container.entryPoint());
    }
    JsonNode overridden = JsonMapper.shared().readTree(container.overrides()).path("command");
    if (overridden.isArray()) {
      overridden.forEach(word -> command.add(word.asString()));
    } else if (container.command() != null) {
      command.addAll(container.command());
    }
    return command.isEmpty() ? WAIT : command;
  }

  @Override
  public void close() {
    running.values().forEach(ProcessFamily::kill);
  }
}
