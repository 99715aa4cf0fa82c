package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks processes, so that all their descendants can be found and killed.
 *
 * <p>A mark is a unique, huge value of the soft limit {@code RLIMIT_LOCKS}, which Linux does not
 * enforce. Unlike a parent, a session or a variable, a limit survives a double fork, {@code setsid}
 * and {@code env -i}. Unlike a cgroup, it needs no privilege. {@code /proc/PID/limits} shows it.
 *
 * <p>All marks of one agent have the same prefix. A watchdog process kills everything with that
 * prefix when its pipe from the agent closes, which also happens on {@code kill -9}.
 */
final class ProcessMarks implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessMarks.class);
  private static final String LINE = "Max file locks";
  private static final int NINE_DIGITS_MIN = 100_000_000;
  private static final int NINE_DIGITS_UNTIL = 1_000_000_000;
  private static final int ROUNDS_MAX = 100;

  /** The last round catches a process that was started, but not yet marked, as the agent died. */
  private static final String WATCHDOG =
      """
      trap '' HUP INT TERM
      read -r _
      for pause in 0 0 0 1; do
        sleep $pause
        for file in $(grep -ls "^Max file locks  *$1[0-9]\\{9\\} " /proc/[0-9]*/limits); do
          process=${file%/limits}
          kill -9 "${process#/proc/}"
        done
      done
      """;

  private final int prefix = new SecureRandom().nextInt(NINE_DIGITS_MIN, NINE_DIGITS_UNTIL);
  private int count;
  private @Nullable Boolean isSupported;
  private @Nullable Process watchdog;

  /** Returns a new mark; empty: this system cannot mark processes. */
  synchronized Optional<String> next() throws IOException, InterruptedException {
    count = (count + 1) % NINE_DIGITS_UNTIL;
    String mark = Long.toString((long) prefix * NINE_DIGITS_UNTIL + count);
    if (isSupported == null) {
      isSupported = canSet(mark);
    }
    if (!isSupported) {
      return Optional.empty();
    }
    if (watchdog == null || !watchdog.isAlive()) {
      List<String> command = new ArrayList<>(HostPrograms.find("setsid").stream().toList());
      command.addAll(List.of("/bin/sh", "-c", WATCHDOG, "watchdog", Integer.toString(prefix)));
      watchdog =
          HostPrograms.builder(command)
              .redirectInput(ProcessBuilder.Redirect.PIPE)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
    }
    return Optional.of(mark);
  }

  private static boolean canSet(String mark) throws InterruptedException {
    try {
      return HostPrograms.run(List.of("prlimit", option(mark), "cat", "/proc/self/limits"))
          .contains(mark);
    } catch (IOException missing) {
      LOG.atWarn()
          .addKeyValue("cause", missing.getMessage())
          .log("a process that detaches itself can outlive its task; install util-linux");
      return false;
    }
  }

  /** The option of {@code prlimit} that sets {@code mark}. */
  static String option(String mark) {
    return "--locks=" + mark + ":";
  }

  /** Kills all processes that have {@code mark}, and those that they start meanwhile. */
  static void kill(String mark) {
    Set<Long> killed = new HashSet<>();
    for (int round = 0; round < ROUNDS_MAX; round++) {
      List<Long> found = find(mark);
      if (!killed.addAll(found)) {
        return;
      }
      found.forEach(id -> ProcessHandle.of(id).ifPresent(ProcessHandle::destroyForcibly));
    }
  }

  private static List<Long> find(String mark) {
    List<Long> found = new ArrayList<>();
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
      for (Path process : processes) {
        if (has(process, mark)) {
          found.add(Long.parseLong(process.getFileName().toString()));
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      LOG.atWarn().setCause(e).log("the processes of this machine cannot be listed");
    }
    return found;
  }

  private static boolean has(Path process, String mark) {
    try {
      return Files.readAllLines(process.resolve("limits")).stream()
          .filter(line -> line.startsWith(LINE))
          .anyMatch(line -> line.substring(LINE.length()).strip().startsWith(mark + " "));
    } catch (IOException ended) {
      return false;
    }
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
