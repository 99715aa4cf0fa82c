package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds and runs programs of this machine, independently of the agent's own variables. */
final class HostPrograms {
  /** The search path that Docker gives a container. */
  static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  private HostPrograms() {}

  /** Finds a program in the standard folders. */
  static Optional<String> find(String name) {
    return find(name, PATH, Path.of("/"));
  }

  /** Finds a program as a shell in {@code directory} would, and returns its absolute path. */
  static Optional<String> find(String name, String searchPath, Path directory) {
    return Stream.of(name.contains("/") ? new String[] {""} : searchPath.split(":", -1))
        .map(folder -> directory.toAbsolutePath().resolve(folder).resolve(name))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .map(Path::toString)
        .findFirst();
  }

  /** Returns a builder for a process with only {@code PATH} set, and with an empty input. */
  static ProcessBuilder builder(List<String> command) {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectInput(Path.of("/dev/null").toFile());
    builder.environment().clear();
    builder.environment().put("PATH", PATH);
    return builder;
  }

  /**
   * Runs a short command of the system and returns its output.
   *
   * @throws IOException with that output, if the command fails or is not installed
   */
  static String run(List<String> command) throws IOException, InterruptedException {
    return outputOf(installed(command).start());
  }

  /** The same with an input. The command is killed when its time is over. */
  static String run(List<String> command, String input, Duration limit)
      throws IOException, InterruptedException {
    Process process = installed(command).redirectInput(ProcessBuilder.Redirect.PIPE).start();
    var _ =
        process
            .onExit()
            .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
            .exceptionally(_ -> process.destroyForcibly());
    try (var pipe = process.getOutputStream()) {
      pipe.write(input.getBytes(StandardCharsets.UTF_8));
    } catch (IOException endedEarly) {
      throw new IOException(outputOf(process), endedEarly);
    }
    return outputOf(process);
  }

  private static ProcessBuilder installed(List<String> command) throws IOException {
    String name = command.getFirst();
    String program = find(name).orElseThrow(() -> new IOException(name + " is not installed"));
    return builder(Stream.concat(Stream.of(program), command.stream().skip(1)).toList());
  }

  private static String outputOf(Process process) throws IOException, InterruptedException {
    try (var output = process.getInputStream()) {
      String said = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
      if (process.waitFor() != 0) {
        throw new IOException(said);
      }
      return said;
    }
  }
}
