package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks processes, so that all their descendants can be found and killed.
 *
 * <p>A mark is a unique, huge value of the soft limit {@code RLIMIT_LOCKS}, which Linux does not
 * enforce. Unlike a parent, a session or a variable, a limit survives a double fork, {@code setsid}
 * and {@code env -i}. Unlike a cgroup, it needs no privilege. {@code /proc/PID/limits} shows it.
 *
 * <p>All marks of one agent have the same prefix, by which the watchdog finds them.
 */
final class ProcessMarks implements ProcessTag.Source {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessMarks.class);
  private static final String LINE = "Max file locks";
  private static final int NINE_DIGITS_MIN = 100_000_000;
  private static final int NINE_DIGITS_UNTIL = 1_000_000_000;
  private static final MarkIndex INDEX = new MarkIndex();
  private static final int ROUNDS_MAX = 100;
  private static final String PRLIMIT = HostPrograms.find("prlimit").orElse("prlimit");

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

  private ProcessMarks() {}

  /** Empty: this system cannot mark processes. */
  static Optional<ProcessTag.Source> find() throws InterruptedException {
    ProcessMarks marks = new ProcessMarks();
    ProcessTag trial = marks.next();
    List<String> command = new ArrayList<>(trial.prefix());
    command.addAll(List.of("cat", "/proc/self/limits"));
    try {
      return HostPrograms.run(command).contains(trial.text())
          ? Optional.of(marks)
          : Optional.empty();
    } catch (IOException missing) {
      LOG.atWarn()
          .addKeyValue("cause", missing.getMessage())
          .log("a process that detaches itself can outlive its task; install util-linux");
      return Optional.empty();
    }
  }

  static Optional<ProcessTag> parse(String text) {
    return text.matches("\\d{18}")
        ? Optional.of(new Mark(text, ProcessIds.UNKNOWN))
        : Optional.empty();
  }

  @Override
  public ProcessTag next() {
    count = (count + 1) % NINE_DIGITS_UNTIL;
    return new Mark(Long.toString((long) prefix * NINE_DIGITS_UNTIL + count), ProcessIds.now());
  }

  @Override
  public List<String> watchdog() {
    return List.of("/bin/sh", "-c", WATCHDOG, "watchdog", Integer.toString(prefix));
  }

  /**
   * One mark.
   *
   * @param made no older process has it
   */
  record Mark(String text, ProcessIds made) implements ProcessTag {
    @Override
    public List<String> prefix() {
      return List.of(PRLIMIT, "--locks=" + text + ":", "--");
    }

    @Override
    public boolean keeps(Set<String> variables) {
      return true;
    }

    @Override
    public List<ProcessHandle> processes() {
      return ProcessIds.since(made)
          .filter(id -> markOf(id).equals(text))
          .mapToObj(ProcessHandle::of)
          .flatMap(Optional::stream)
          .toList();
    }

    @Override
    public List<Long> ids() {
      return INDEX.processes(text);
    }

    @Override
    public boolean isGone() {
      return processes().stream().noneMatch(ProcessFamily::isAlive);
    }

    @Override
    public void kill() {
      Set<ProcessHandle> killed = new HashSet<>();
      for (int round = 0; round < ROUNDS_MAX; round++) {
        List<ProcessHandle> found = processes();
        if (!killed.addAll(found)) {
          return;
        }
        found.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }

  /** Returns the soft limit of a process; empty if it has ended. */
  static String markOf(long process) {
    try {
      return Files.readAllLines(Path.of("/proc/" + process, "limits")).stream()
          .filter(line -> line.startsWith(LINE))
          .map(line -> line.substring(LINE.length()).strip().split(" ", 2)[0])
          .findFirst()
          .orElse("");
    } catch (IOException ended) {
      return "";
    }
  }
}
