package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tags the processes of an agent: by cgroups if it may make them, and otherwise by marks.
 *
 * <p>A watchdog process kills all of them when its pipe from the agent closes, which also happens
 * on {@code kill -9}.
 */
final class ProcessTags implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessTags.class);

  private final Finder finder;
  private boolean hasLooked;
  private Optional<ProcessTag.Source> source = Optional.empty();
  private @Nullable Process watchdog;

  /** Finds out how this system can tag processes. */
  interface Finder {
    Optional<ProcessTag.Source> find() throws InterruptedException;
  }

  ProcessTags(Finder finder) {
    this.finder = finder;
  }

  static Optional<ProcessTag.Source> best() throws InterruptedException {
    Optional<ProcessTag.Source> cgroups = ProcessCgroups.find();
    return cgroups.isPresent() ? cgroups : ProcessMarks.find();
  }

  /** Returns a new tag, which the caller must kill; empty: this system has none. */
  synchronized Optional<ProcessTag> next() throws IOException, InterruptedException {
    if (!hasLooked) {
      source = finder.find();
      hasLooked = true;
    }
    if (source.isEmpty()) {
      return Optional.empty();
    }
    if (watchdog == null || !watchdog.isAlive()) {
      List<String> command = new ArrayList<>(HostPrograms.find("setsid").stream().toList());
      command.addAll(source.get().watchdog());
      watchdog =
          HostPrograms.builder(command)
              .redirectInput(ProcessBuilder.Redirect.PIPE)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
    }
    return Optional.of(source.get().next());
  }

  /** Lets the watchdog do its work and end. */
  @Override
  public synchronized void close() {
    try {
      if (watchdog != null) {
        watchdog.getOutputStream().close();
      }
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("the watchdog has ended already");
    }
  }
}
