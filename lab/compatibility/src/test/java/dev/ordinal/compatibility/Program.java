package dev.ordinal.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/** Programs of this machine, started as a user without any settings would start them. */
final class Program {
  private static final String PATH = "/usr/local/bin:/usr/bin:/bin";

  private Program() {}

  /** A process whose environment has a search path and nothing else. */
  static ProcessBuilder of(Path folder, String... words) {
    ProcessBuilder process = new ProcessBuilder(words).directory(folder.toFile());
    process.environment().clear();
    process.environment().put("PATH", PATH);
    return process.redirectErrorStream(true);
  }

  /** What it says; fails unless it ends with {@code code}. */
  static String run(int code, ProcessBuilder process) throws IOException, InterruptedException {
    Process running = process.start();
    String said = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(code, running.waitFor(), () -> process.command() + " said: " + said);
    return said;
  }

  /** Writes an executable shell script that stands for a program. */
  static void script(Path file, String body) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + body + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** Installs what the {@code package.json} in {@code folder} names, from the user's registry. */
  static void installNodeModules(Path folder) throws IOException, InterruptedException {
    run(
        0,
        new ProcessBuilder(
                "npm", "install", "--ignore-scripts", "--prefer-offline", "--no-audit", "--no-fund")
            .directory(folder.toFile())
            .redirectErrorStream(true));
  }

  /** Skips the test where {@code program} is not installed, unless {@code variable} requires it. */
  static void require(String program, String variable) {
    boolean found =
        Stream.of(PATH.split(":")).anyMatch(dir -> Files.isExecutable(Path.of(dir, program)));
    if (!found && !"required".equals(System.getenv(variable))) {
      abort("skipped: " + program + " is not installed");
    }
  }

  /** The newest file in {@code packaging/release/target} whose name begins and ends so. */
  static Path built(String begin, String end) throws IOException {
    Path folder = Page.PROJECT.resolve("packaging/release").resolve("target");
    if (Files.isDirectory(folder)) {
      try (Stream<Path> files = Files.list(folder)) {
        List<Path> found =
            files
                .filter(file -> file.getFileName().toString().matches(begin + "[0-9].*" + end))
                .sorted()
                .toList();
        if (!found.isEmpty()) {
          return found.getLast();
        }
      }
    }
    throw new AssertionError("run 'mvn package -Ppackages': there are no packages in " + folder);
  }
}
