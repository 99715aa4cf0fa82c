package dev.ordinal.testbed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** Programs of this machine, started as a user without any settings would start them. */
public final class Program {
  private static final String PATH = "/usr/local/bin:/usr/bin:/bin";

  private Program() {}

  /** A process whose environment has a search path and nothing else. */
  public static ProcessBuilder of(Path folder, String... words) {
    ProcessBuilder process = new ProcessBuilder(words).directory(folder.toFile());
    process.environment().clear();
    process.environment().put("PATH", PATH);
    return process.redirectErrorStream(true);
  }

  /** Returns its standard output; fails unless it ends with {@code code}. */
  public static String run(int code, ProcessBuilder process)
      throws IOException, InterruptedException {
    Process running = process.start();
    try {
      Future<String> errors = read(running.getErrorStream());
      String said = read(running.getInputStream()).get();
      if (running.waitFor() != code) {
        assertEquals(
            code, running.exitValue(), process.command() + " said: " + said + errors.get());
      }
      return said;
    } catch (ExecutionException e) {
      throw new IOException("cannot read the output of " + process.command(), e);
    } finally {
      if (running.isAlive()) {
        running.descendants().forEach(ProcessHandle::destroy);
        running.destroy();
      }
    }
  }

  /** Reads in another thread, because the interrupt at a test's timeout ends no read. */
  private static Future<String> read(InputStream stream) {
    FutureTask<String> text =
        new FutureTask<>(() -> new String(stream.readAllBytes(), StandardCharsets.UTF_8));
    Thread.ofPlatform().daemon().start(text);
    return text;
  }

  /** Writes an executable shell script that stands for a program. */
  public static void script(Path file, String body) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + body + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** Installs what the {@code package.json} in {@code folder} names, from the user's registry. */
  public static void installNodeModules(Path folder) throws IOException, InterruptedException {
    run(
        0,
        new ProcessBuilder(
                "npm", "install", "--ignore-scripts", "--prefer-offline", "--no-audit", "--no-fund")
            .directory(folder.toFile())
            .redirectErrorStream(true));
  }

  /** Skips the test where {@code program} is not installed, unless {@code variable} requires it. */
  public static void require(String program, String variable) {
    boolean found =
        Stream.of(PATH.split(":")).anyMatch(dir -> Files.isExecutable(Path.of(dir, program)));
    if (!found && !"required".equals(System.getenv(variable))) {
      abort("skipped: " + program + " is not installed");
    }
  }
}
