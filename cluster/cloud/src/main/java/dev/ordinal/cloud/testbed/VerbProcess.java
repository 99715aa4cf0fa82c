package dev.ordinal.cloud.testbed;

import dev.ordinal.local.EndedOnce;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A verb of {@code ordinal} in its own process. */
final class VerbProcess implements AutoCloseable {
  private static final int KIB_A_MIB = 1_024;

  private static final int LOOK_MILLIS = 100;

  private final Process process;
  private final Path log;
  private final Path output;
  private final EndedOnce end;

  /**
   * Starts it.
   *
   * @param command the launcher, the verb and its arguments
   * @param log the file for its standard error. Its standard output goes to a file beside it
   */
  VerbProcess(List<String> command, Path log) throws IOException {
    this.log = log;
    this.output = log.resolveSibling(log.getFileName() + ".out");
    this.process =
        new ProcessBuilder(command)
            .redirectError(log.toFile())
            .redirectOutput(output.toFile())
            .start();
    this.end = EndedOnce.by(() -> process.destroyForcibly().onExit().join());
  }

  /** Waits for its first line of standard output, which a program prints when it is ready. */
  void awaitReady() throws IOException, InterruptedException {
    while (process.isAlive() && Files.size(output) == 0) {
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
    if (!process.isAlive()) {
      throw new IOException("a program has ended: " + Files.readString(log).strip());
    }
  }

  long pid() {
    return process.pid();
  }

  /** Its resident memory in MiB; 0 if it has ended. */
  long residentMib() throws IOException {
    Path status = Path.of("/proc", Long.toString(process.pid()), "status");
    return !Files.exists(status)
        ? 0
        : Files.readAllLines(status).stream()
            .filter(line -> line.startsWith("VmRSS:"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / KIB_A_MIB)
            .sum();
  }

  /** Kills it as {@code kill -9} does. The end of this process does so too. */
  @Override
  public void close() {
    end.close();
  }
}
