package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives containers at least ECS's limit of open files. A fixed value would lower the limit on some
 * hosts, and fail every start on others. Docker does not tell its default, so a trial measures it.
 */
final class OpenFiles {
  private static final long OF_ECS = 65_535;
  private static final String NAME = "nofile";
  private static final Pattern LINE = Pattern.compile("Max open files +(\\d+) +(\\d+)");
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final int PAUSES_MAX = 250;

  private final DockerRuntime runtime;
  private final Lock measuring = new ReentrantLock();
  private volatile boolean isMeasured;

  /** Empty: the agent does not see the processes of containers. */
  private volatile Optional<Limit> inherited = Optional.empty();

  OpenFiles(DockerRuntime runtime) {
    this.runtime = runtime;
  }

  /** What a container gets that asks for nothing. */
  record Limit(long soft, long hard) {
    /** Reads the file {@code limits} of a process. */
    static Optional<Limit> parse(String limits) {
      return LINE.matcher(limits)
          .results()
          .findFirst()
          .map(line -> new Limit(Long.parseLong(line.group(1)), Long.parseLong(line.group(2))));
    }

    void raiseIn(ObjectNode host) {
      long wanted = Math.min(OF_ECS, hard);
      boolean hasOwn =
          host.path("Ulimits")
              .valueStream()
              .anyMatch(each -> each.path("Name").asString("").equals(NAME));
      if (soft < wanted && !hasOwn) {
        host.withArrayProperty("Ulimits")
            .addObject()
            .put("Name", NAME)
            .put("Soft", wanted)
            .put("Hard", hard);
      }
    }
  }

  /** Changes the request that creates a container. */
  void setIn(ObjectNode request) throws InterruptedException {
    measuring.lockInterruptibly();
    try {
      if (!isMeasured && runtime.isHere()) {
        isMeasured =
            new DockerTrial(runtime)
                .start(
                    trial -> trial.withObjectProperty("HostConfig").put("NetworkMode", "none"),
                    this::measure)
                .isEmpty();
      }
    } finally {
      measuring.unlock();
    }
    inherited.ifPresent(limit -> limit.raiseIn(request.withObjectProperty("HostConfig")));
  }

  /** Reads the limit of the trial's container at this path of the engine's API. */
  void measure(String path) throws InterruptedException {
    if (runtime.isHere()) {
      long id =
          runtime
              .engine()
              .inspect(path + "/json")
              .map(found -> found.at("/State/Pid").asLong(0))
              .orElse(0L);
      inherited = limitOf(Path.of("/proc", Long.toString(id)));
      isMeasured = true;
    }
  }

  private static Optional<Limit> limitOf(Path process) throws InterruptedException {
    try {
      // Until runc has executed the program, the process has runc's own limit.
      for (int i = 0; i < PAUSES_MAX && read(process, "comm").startsWith("runc"); i++) {
        Thread.sleep(PAUSE);
      }
      return read(process, "cmdline").contains(PauseImage.PROGRAM)
          ? Limit.parse(read(process, "limits"))
          : Optional.empty();
    } catch (IOException hidden) {
      return Optional.empty();
    }
  }

  private static String read(Path process, String file) throws IOException {
    return KernelFile.read(process.resolve(file)).text();
  }

  /** Lets the next start measure again, as an upgrade of Docker may change the default. */
  void forget() {
    isMeasured = false;
  }
}
