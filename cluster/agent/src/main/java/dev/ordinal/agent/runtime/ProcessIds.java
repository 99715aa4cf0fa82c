package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * How far Linux has got with its process IDs, which it gives out in a cycle. A search for the
 * descendants of a short task so skips all older processes.
 *
 * @param forks the processes and threads that were started since the boot; 0: unknown
 * @param last the ID of the newest
 */
record ProcessIds(long forks, long last) {
  static final ProcessIds UNKNOWN = new ProcessIds(0, 0);

  /** Far fewer than one cycle, which has 32,768 IDs or more. */
  private static final int FORKS_MAX = 4_096;

  private static final Pattern FORKS = Pattern.compile("\nprocesses (\\d+)");

  static ProcessIds now() {
    try {
      Matcher forks = FORKS.matcher(Files.readString(Path.of("/proc/stat")));
      // This file must be read in one piece.
      List<String> last = Files.readAllLines(Path.of("/proc/sys/kernel/ns_last_pid"));
      return forks.find()
          ? new ProcessIds(Long.parseLong(forks.group(1)), Long.parseLong(String.join("", last)))
          : UNKNOWN;
    } catch (IOException | NumberFormatException untold) {
      return UNKNOWN;
    }
  }

  /** The IDs of the processes that may have started after {@code earlier}. */
  static LongStream since(ProcessIds earlier) {
    LongStream all = all();
    ProcessIds now = now();
    return all.filter(id -> now.mayHaveGiven(id, earlier));
  }

  static LongStream all() {
    String[] names = Objects.requireNonNullElse(Path.of("/proc").toFile().list(), new String[0]);
    return Stream.of(names)
        .filter(name -> Character.isDigit(name.charAt(0)))
        .mapToLong(Long::parseLong);
  }

  boolean mayHaveGiven(long id, ProcessIds since) {
    boolean isSameCycle =
        since.forks > 0
            && forks > since.forks
            && forks - since.forks <= FORKS_MAX
            && last > since.last;
    return !isSameCycle || (id > since.last && id <= last);
  }
}
