package dev.ordinal.agent.runtime;

import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Starts the processes of one container: its command, its health checks and those of exec. They get
 * the container's user, limits, directory and variables, and a session of their own.
 *
 * <p>The programs before the command, such as {@code prlimit} and {@code setpriv}, each set one
 * thing and then execute the next. So no shell evaluates a value, and the process keeps its ID and
 * exit code.
 */
final class ProcessLauncher {
  /** The group may add files, but the sticky bit protects those of the agent. */
  private static final int SHARED_FOLDER_MODE = 0b1_111_111_000;

  private final ProcessTags tags;
  private final Path directory;
  private final Map<String, String> environment = new TreeMap<>();
  private final List<String> limits;
  private final Optional<ProcessUser> user;

  /**
   * @param home the container's folder, which must exist
   * @param added variables from the agent, such as ports
   * @throws StartFailed naming the field that cannot be obeyed
   */
  ProcessLauncher(
      ContainerSettings settings, Path home, Map<String, String> added, ProcessTags tags)
      throws StartFailed, IOException, InterruptedException {
    this.tags = tags;
    environment.put("PATH", HostPrograms.PATH);
    environment.put("HOME", home.toAbsolutePath().toString());
    environment.putAll(settings.environment());
    environment.putAll(added);
    this.directory = directory(settings.config().path("WorkingDir").asString(""), home);
    this.limits = limits(settings.hostConfig().path("Ulimits"));
    String name = settings.config().path("User").asString("");
    this.user = name.isEmpty() ? Optional.empty() : ProcessUser.of(name);
    if (user.isPresent()) {
      Files.setAttribute(home, "unix:gid", user.get().groupId());
      Files.setAttribute(home, "unix:mode", SHARED_FOLDER_MODE);
    }
  }

  /** Creates a launcher without the settings of any task. */
  ProcessLauncher(Path directory, ProcessTags tags) {
    this.tags = tags;
    this.directory = directory;
    this.limits = List.of();
    this.user = Optional.empty();
    environment.put("PATH", HostPrograms.PATH);
  }

  private static Path directory(String asked, Path home) throws StartFailed {
    Path directory = home.resolve(asked);
    if (!Files.isDirectory(directory) || !Files.isExecutable(directory)) {
      throw StartFailed.because(
          "workingDirectory '%s' is not a directory that this instance can enter".formatted(asked));
    }
    return directory;
  }

  /** Options of {@code prlimit}, tried out. Linux ignores {@code locks}, which holds the mark. */
  private static List<String> limits(JsonNode ulimits) throws StartFailed, InterruptedException {
    List<String> options = new ArrayList<>();
    for (JsonNode limit : ulimits) {
      String name = limit.path("Name").asString("");
      String option =
          "--%s=%s:%s".formatted(name, amount(limit.path("Soft")), amount(limit.path("Hard")));
      if (!name.equals("locks")) {
        tryOut(option);
        options.add(option);
      }
    }
    return options;
  }

  private static void tryOut(String option) throws StartFailed, InterruptedException {
    try {
      String _ = HostPrograms.run(List.of("prlimit", option, "--", "true"));
    } catch (IOException e) {
      throw StartFailed.because(
          "ulimits %s cannot be set: %s".formatted(option.substring(2), e.getMessage()));
    }
  }

  private static String amount(JsonNode limit) {
    return limit.asLong(0) < 0 ? "unlimited" : Long.toString(limit.asLong(0));
  }

  /** A process that was started, with the means to find its descendants. */
  record Launched(Process process, ProcessFamily family) {}

  /** Starts a process with an empty input. */
  Launched launch(List<String> command, ProcessBuilder.Redirect output)
      throws IOException, InterruptedException {
    return start(tag -> {
      ProcessBuilder builder =
          builder(command, tag, environment, List.of())
              .redirectOutput(output)
              .redirectError(output);
      // The command of a tag also runs a script without a line #!, which posix_spawn refuses.
      return tag.isPresent() && PosixSpawn.isAvailable()
          ? SpawnedProcess.start(builder)
          : inNewSession(builder);
    });
  }

  /** Starts a process with pipes for its input, output and errors. */
  Launched launchWithInput(List<String> command) throws IOException, InterruptedException {
    return start(tag ->
        inNewSession(
            builder(command, tag, environment, List.of())
                .redirectInput(ProcessBuilder.Redirect.PIPE)));
  }

  /**
   * Starts a process on the terminal at {@code device}. The process opens it, as the leader of its
   * new session, and so gets it as its controlling terminal.
   */
  Launched launchOnTerminal(List<String> command, String device, String type)
      throws IOException, InterruptedException {
    Map<String, String> variables = new TreeMap<>(environment);
    variables.put("TERM", type);
    List<String> opener = new ArrayList<>(defaultSignals());
    opener.addAll(List.of("/bin/sh", "-c", "exec \"$@\" <>\"$0\" >&0 2>&0", device));
    return start(tag -> inNewSession(builder(command, tag, variables, opener)));
  }

  /**
   * An agent that a script started in the background ignores SIGINT. A command would inherit that,
   * and Ctrl-C would do nothing. Empty: {@code env} is too old to help.
   */
  private static List<String> defaultSignals() throws InterruptedException {
    try {
      String _ = HostPrograms.run(List.of("env", "--default-signal", "true"));
      return List.of(HostPrograms.find("env").orElseThrow(), "--default-signal");
    } catch (IOException unknownOption) {
      return List.of();
    }
  }

  private interface Starter {
    Process start(Optional<ProcessTag> tag) throws IOException;
  }

  private Launched start(Starter starter) throws IOException, InterruptedException {
    Optional<ProcessTag> tag = tags.next();
    try {
      Process process = starter.start(tag);
      return new Launched(process, new ProcessFamily(process.toHandle(), tag));
    } catch (IOException | RuntimeException e) {
      tag.ifPresent(ProcessTag::kill);
      throw e;
    }
  }

  private static Process inNewSession(ProcessBuilder builder) throws IOException {
    HostPrograms.find("setsid").ifPresent(builder.command()::addFirst);
    return builder.start();
  }

  /**
   * @param opener a command that runs first in the new session, and executes its arguments
   */
  private ProcessBuilder builder(
      List<String> command,
      Optional<ProcessTag> tag,
      Map<String, String> variables,
      List<String> opener)
      throws IOException {
    String path = variables.getOrDefault("PATH", "");
    String missing =
        "'%s' is not an executable file in PATH=%s".formatted(command.getFirst(), path);
    String program =
        HostPrograms.find(command.getFirst(), path, directory)
            .orElseThrow(() -> new IOException(missing));
    List<String> words = new ArrayList<>(opener);
    tag.map(ProcessTag::prefix).ifPresent(words::addAll);
    if (!limits.isEmpty()) {
      words.add(HostPrograms.find("prlimit").orElseThrow());
      words.addAll(limits);
      words.add("--");
    }
    user.ifPresent(other -> words.addAll(other.prefix()));
    // A shell would drop the variables whose names it does not accept.
    boolean isWrapped =
        user.isPresent()
            || !opener.isEmpty()
            || tag.filter(it -> !it.keeps(variables.keySet())).isPresent();
    if (isWrapped) {
      words.addAll(ProcessUser.unwrap(variables.size(), program));
    }
    words.add(program);
    words.addAll(command.subList(1, command.size()));
    ProcessBuilder builder = HostPrograms.builder(words);
    builder.environment().putAll(isWrapped ? ProcessUser.wrap(variables) : variables);
    return builder.redirectErrorStream(false).directory(directory.toFile());
  }
}
