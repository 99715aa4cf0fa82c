package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A process and its descendants.
 *
 * @param mark finds descendants that have lost their parent; see {@link ProcessMarks}
 */
record ProcessFamily(ProcessHandle parent, Optional<String> mark) {
  /** The file in a container's folder that names its processes, for the next agent. */
  static final String FILE = "process";

  /** The processes that are connected to the parent now. */
  List<ProcessHandle> tree() {
    return parent.isAlive()
        ? Stream.concat(Stream.of(parent), parent.descendants()).toList()
        : List.of();
  }

  void kill() {
    tree().forEach(ProcessHandle::destroyForcibly);
    mark.ifPresent(ProcessMarks::kill);
  }

  /** Records the family in {@code folder}. */
  void note(Path folder) throws IOException {
    Files.write(
        folder.resolve(FILE), Stream.concat(Stream.of(name(parent)), mark.stream()).toList());
  }

  /** Kills what still runs of the family that an earlier agent recorded in {@code folder}. */
  static void killNoted(Path folder) throws IOException {
    Path file = folder.resolve(FILE);
    List<String> noted = Files.exists(file) ? Files.readAllLines(file) : List.of();
    // A crash may leave the file empty, and a task may have written to it.
    if (noted.isEmpty() || !noted.getFirst().matches("\\d{1,18} .*")) {
      return;
    }
    String name = noted.getFirst();
    ProcessHandle.of(Long.parseLong(name.substring(0, name.indexOf(' '))))
        .filter(process -> name(process).equals(name))
        .ifPresent(process -> new ProcessFamily(process, Optional.empty()).kill());
    noted.stream().skip(1).filter(mark -> mark.matches("\\d{18}")).forEach(ProcessMarks::kill);
  }

  /** Identifies a process by ID and start time, as IDs are reused. */
  private static String name(ProcessHandle process) {
    return process.pid() + " " + process.info().startInstant().map(Object::toString).orElse("");
  }
}
