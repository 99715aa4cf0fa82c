package dev.ordinal.agent.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** The AWS CLI of this machine, unmodified, typed into a shell. */
public final class AwsCli {
  private final Path program;
  private final int port;

  private AwsCli(Path program, int port) {
    this.program = program;
    this.port = port;
  }

  /** What a command said, and its exit code. */
  public record Said(String text, int code) {}

  /** Whether there is one; with ORDINAL_AWS=required there has to be. */
  public static boolean isHere() {
    if (find().isEmpty() && "required".equals(System.getenv("ORDINAL_AWS"))) {
      throw new IllegalStateException("ORDINAL_AWS=required, but no program aws is on the path");
    }
    return find().isPresent();
  }

  /** The one that {@link #isHere}, which asks the manager at {@code port}. */
  public static AwsCli to(int port) {
    return new AwsCli(find().orElseThrow(), port);
  }

  private static Optional<Path> find() {
    String path = "/usr/bin:" + System.getenv().getOrDefault("PATH", "");
    return Arrays.stream(path.split(":"))
        .map(folder -> Path.of(folder).resolve("aws"))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Types {@code line}, which begins with {@code aws ecs}. */
  public Said type(String line) throws IOException, InterruptedException {
    String command =
        line.replaceFirst(
            "^aws ecs", "'%s' --endpoint-url http://127.0.0.1:%d ecs".formatted(program, port));
    ProcessBuilder shell = new ProcessBuilder("bash", "-c", command).redirectErrorStream(true);
    shell
        .environment()
        .putAll(
            Map.of(
                "AWS_ACCESS_KEY_ID", "any",
                "AWS_SECRET_ACCESS_KEY", "any",
                "AWS_DEFAULT_REGION", "us-east-1",
                "AWS_PAGER", ""));
    Process process = shell.start();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Said(text, process.waitFor());
  }
}
