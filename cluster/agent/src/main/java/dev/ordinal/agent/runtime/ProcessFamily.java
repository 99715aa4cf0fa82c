package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A process and its descendants. */
record ProcessFamily(ProcessHandle parent) {
  private static final String FILE = "process";

  /** Asks the parent to end, and kills all that are left after {@code patience}. */
  void stop(Duration patience) {
    List<ProcessHandle> all = all();
    boolean _ = parent.destroy();
    var _ =
        parent
            .onExit()
            .orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS)
            .whenComplete((_, _) -> all.forEach(ProcessHandle::destroyForcibly));
  }

  void kill() {
    all().forEach(ProcessHandle::destroyForcibly);
  }

  private List<ProcessHandle> all() {
    return Stream.concat(Stream.of(parent), parent.descendants()).toList();
  }

  /** Records the process in {@code folder}. */
  void note(Path folder) throws IOException {
    Files.writeString(folder.resolve(FILE), name(parent));
  }

  /** Kills the process that an earlier agent recorded in {@code folder}, if it still runs. */
  static void killNoted(Path folder) throws IOException {
    Path file = folder.resolve(FILE);
    String noted = Files.exists(file) ? Files.readString(file) : "";
    if (noted.isEmpty()) { // A crash may leave the file empty.
      return;
    }
    ProcessHandle.of(Long.parseLong(noted.substring(0, noted.indexOf(' '))))
        .filter(process -> name(process).equals(noted))
        .ifPresent(process -> new ProcessFamily(process).kill());
  }

  /** Identifies a process by ID and start time, as IDs are reused. */
  private static String name(ProcessHandle process) {
    return process.pid() + " " + process.info().startInstant().map(Object::toString).orElse("");
  }
}
