package dev.ordinal.node.pool;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A command of the operator. It runs in {@code sh} under {@code timeout}, which ends its whole
 * process group after {@code limit}, even if this process has died by then.
 */
public record ShellCommand(
    String text, Path folder, Map<String, String> variables, Duration limit) {
  private static final int TAIL_BYTES = 2_048;
  private static final int TIMED_OUT = 124;
  private static final int NOT_EXECUTABLE = 126;
  private static final int NOT_FOUND = 127;

  /** The exit code of a command, and the end of its output. */
  public record End(int code, String output) {
    /** Continues a sentence about the command. */
    public String words() {
      return switch (code) {
        case TIMED_OUT -> "did not end in time";
        case NOT_EXECUTABLE -> "names a file that is not executable";
        case NOT_FOUND -> "names a program that was not found";
        default -> "exited with " + code;
      };
    }
  }

  /**
   * Waits until the command has ended. An interrupt stops it. The output goes to a file, because a
   * pipe would end the command with this process, and make it wait for its background jobs.
   */
  public End run() throws IOException, InterruptedException {
    Path file = Files.createTempFile("ordinal-pool", ".log");
    try (FileChannel output = FileChannel.open(file)) {
      ProcessBuilder builder =
          new ProcessBuilder(
                  "timeout", "-k", "5", Long.toString(limit.toSeconds()), "sh", "-c", text)
              .directory(folder.toFile())
              .redirectInput(Path.of("/dev/null").toFile())
              .redirectErrorStream(true)
              .redirectOutput(file.toFile());
      builder.environment().putAll(variables);
      Process process = builder.start();
      try {
        Files.delete(file);
        return new End(process.waitFor(), tail(output));
      } finally {
        process.destroy();
      }
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private static String tail(FileChannel output) throws IOException {
    byte[] bytes =
        Channels.newInputStream(output.position(Math.max(0, output.size() - TAIL_BYTES)))
            .readNBytes(TAIL_BYTES);
    return new String(bytes, StandardCharsets.UTF_8).strip();
  }
}
