package dev.ordinal.agent.runtime;

import dev.ordinal.common.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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
  private static final Duration TRIAL_MAX = Duration.ofSeconds(30);
  private static final Logger LOG = LoggerFactory.getLogger(OpenFiles.class);

  private final Callable<Optional<Limit>> trial;
  private final Lock measuring = new ReentrantLock();
  private volatile boolean hasTried;

  /** The last measured limit; empty: no trial has shown one. */
  private volatile Optional<Limit> inherited = Optional.empty();

  OpenFiles(Callable<Optional<Limit>> trial) {
    this.trial = trial;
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
      if (!hasTried) {
        measure();
      }
    } finally {
      measuring.unlock();
    }
    inherited.ifPresent(limit -> limit.raiseIn(request.withObjectProperty("HostConfig")));
  }

  /** Measures again, as an upgrade of Docker may change the default. No start waits for that. */
  void refresh() throws InterruptedException {
    if (hasTried) {
      measure();
    }
  }

  void note(Limit measured) {
    inherited = Optional.of(measured);
    hasTried = true;
  }

  private void measure() throws InterruptedException {
    try {
      TimeLimit.call(Host.system(), TRIAL_MAX, trial).ifPresent(this::note);
    } catch (ExecutionException | TimeoutException failed) {
      LOG.atWarn().setCause(failed).log("Docker's limit of open files cannot be measured");
    }
    if (!hasTried) {
      LOG.atWarn()
          .log(
              "containers keep Docker's limit of open files, which may be only 1,024, because the"
                  + " agent cannot measure it; set default-ulimits in Docker's daemon.json");
    }
    hasTried = true;
  }

  /** Empty: the trial has failed, or the agent does not see the processes of containers. */
  static Optional<Limit> ofTrial(DockerRuntime runtime) throws InterruptedException {
    List<Limit> found = new ArrayList<>();
    if (runtime.isHere()) {
      Optional<String> _ =
          new DockerTrial(runtime)
              .start(
                  request -> request.withObjectProperty("HostConfig").put("NetworkMode", "none"),
                  path -> ofContainer(runtime, path).ifPresent(found::add));
    }
    return found.stream().findFirst();
  }

  /** Reads the limit of the trial's container at this path of the engine's API. */
  static Optional<Limit> ofContainer(DockerRuntime runtime, String path)
      throws InterruptedException {
    if (!runtime.isHere()) {
      return Optional.empty();
    }
    long id =
        runtime
            .engine()
            .tryFind(path + "/json")
            .map(found -> found.at("/State/Pid").asLong(0))
            .orElse(0L);
    return limitOf(Path.of("/proc", Long.toString(id)));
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
}
