package dev.ordinal.agent;

import dev.ordinal.agent.gpu.SmiAnswer;
import dev.ordinal.agent.gpu.SmiDriver;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs the program {@code nvidia-smi}. Thread-safe. */
final class NvidiaSmi implements SmiDriver.Program {
  private static final Duration RUN_MAX = Duration.ofMinutes(1);
  private static final int BYTES_MAX = 1 << 20;

  /** A run that hangs in the driver cannot be killed, and such runs must not pile up. */
  private static final int ALIVE_MAX = 4;

  private final String searchPath;
  private final Duration limit;
  private final Set<Process> alive = ConcurrentHashMap.newKeySet();

  NvidiaSmi() {
    this(Objects.requireNonNullElse(System.getenv("PATH"), "/usr/bin"), RUN_MAX);
  }

  NvidiaSmi(String searchPath, Duration limit) {
    this.searchPath = searchPath;
    this.limit = limit;
  }

  @Override
  public SmiAnswer run(List<String> arguments) throws InterruptedException {
    Optional<String> program =
        Stream.of(searchPath.split(":", -1))
            .map(folder -> Path.of(folder, "nvidia-smi").toAbsolutePath())
            .filter(Files::isExecutable)
            .map(Path::toString)
            .findFirst();
    alive.removeIf(each -> !each.isAlive());
    if (program.isEmpty()) {
      return SmiAnswer.NOT_INSTALLED;
    } else if (alive.size() >= ALIVE_MAX) {
      return SmiAnswer.SILENT;
    }
    try {
      return answer(
          new ProcessBuilder(Stream.concat(program.stream(), arguments.stream()).toList())
              .redirectErrorStream(true)
              .start());
    } catch (IOException | ExecutionException | TimeoutException notAboutTheGpus) {
      return SmiAnswer.SILENT;
    }
  }

  private SmiAnswer answer(Process query)
      throws ExecutionException, TimeoutException, InterruptedException {
    alive.add(query);
    FutureTask<SmiAnswer> answer =
        new FutureTask<>(() -> {
          try (InputStream output = query.getInputStream()) {
            String text = new String(output.readNBytes(BYTES_MAX), StandardCharsets.UTF_8);
            return new SmiAnswer(query.waitFor(), text);
          }
        });
    // No interrupt ends the read of a pipe.
    Thread.ofPlatform().daemon().name("nvidia-smi").start(answer);
    try {
      return answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } finally {
      if (query.isAlive()) {
        List<ProcessHandle> helpers = query.descendants().toList();
        boolean _ = query.toHandle().destroyForcibly();
        helpers.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }
}
