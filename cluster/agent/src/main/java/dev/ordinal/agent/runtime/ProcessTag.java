package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What all descendants of a process inherit, even those that leave their parent and session. */
sealed interface ProcessTag permits ProcessCgroups.Group, ProcessMarks.Mark {
  /** The command that takes this tag, and then executes its arguments. */
  List<String> prefix();

  /** Whether that command passes variables of these names on unchanged, and adds none. */
  boolean keeps(Set<String> variables);

  /** The running processes with this tag. */
  List<ProcessHandle> processes();

  /** Their IDs, for a sample. This is cheap, and may be a moment behind. */
  List<Long> ids();

  /** Their processor time, with that of the ended ones; empty: the kernel does not add it up. */
  default Optional<Long> cpuNanos() {
    return Optional.empty();
  }

  /** Kills them, and those that they start meanwhile. */
  void kill();

  /** Whether all of them have exited, after a {@link #kill}. */
  boolean isGone();

  /** One line that {@link #parse} reads. */
  String text();

  /** Empty: the text is no tag. */
  static Optional<ProcessTag> parse(String text) {
    return ProcessCgroups.parse(text).or(() -> ProcessMarks.parse(text));
  }

  /** Makes the tags of one agent. */
  interface Source {
    ProcessTag next() throws IOException;

    /** The command that waits for the end of its input, and then kills all with these tags. */
    List<String> watchdog();
  }
}
