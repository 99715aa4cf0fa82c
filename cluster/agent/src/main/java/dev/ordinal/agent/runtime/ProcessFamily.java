package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A process and its descendants.
 *
 * @param tag finds descendants that have lost their parent
 */
record ProcessFamily(ProcessHandle parent, Optional<ProcessTag> tag) {
  /** The file in a container's folder that names its processes, for the next agent. */
  static final String FILE = "process";

  /** The parent and its descendants, while the parent runs. */
  List<ProcessHandle> tree() {
    if (!parent.isAlive()) {
      return List.of();
    }
    Stream<ProcessHandle> others =
        tag.map(it -> it.processes().stream()).orElseGet(parent::descendants);
    return Stream.concat(Stream.of(parent), others).distinct().toList();
  }

  /** Their IDs, for a sample. The parent comes first, so a child that it reaps counts once. */
  Set<Long> ids() {
    Set<Long> ids = new LinkedHashSet<>(List.of(parent.pid()));
    ids.addAll(
        tag.map(ProcessTag::ids)
            .orElseGet(() -> parent.descendants().map(ProcessHandle::pid).toList()));
    return ids;
  }

  /** A descendant may have dropped its tag, and the parent may not have taken it yet. */
  void kill() {
    connected().forEach(ProcessHandle::destroyForcibly);
    tag.ifPresent(ProcessTag::kill);
  }

  /** The processes that are connected to the parent now. This searches the machine. */
  List<ProcessHandle> connected() {
    return parent.isAlive()
        ? Stream.concat(Stream.of(parent), parent.descendants()).toList()
        : List.of();
  }

  /** Records the family in an empty file. Were it truncated, ext4 would flush it at once. */
  void note(Path folder) throws IOException {
    String text = name(parent) + tag.map(it -> "\n" + it.text()).orElse("") + "\n";
    Files.writeString(
        folder.resolve(FILE), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /**
   * Kills what still runs of the family that an earlier agent recorded in {@code folder}, and
   * returns its tags.
   */
  static List<ProcessTag> killNoted(Path folder) throws IOException {
    Path file = folder.resolve(FILE);
    List<String> noted = Files.exists(file) ? Files.readAllLines(file) : List.of();
    // A crash may leave the file empty, and a task may have written to it.
    if (noted.isEmpty() || !noted.getFirst().matches("\\d{1,18} .*")) {
      return List.of();
    }
    String name = noted.getFirst();
    ProcessHandle.of(Long.parseLong(name.substring(0, name.indexOf(' '))))
        .filter(process -> name(process).equals(name))
        .ifPresent(process -> new ProcessFamily(process, Optional.empty()).kill());
    List<ProcessTag> tags =
        noted.stream().skip(1).flatMap(line -> ProcessTag.parse(line).stream()).toList();
    tags.forEach(ProcessTag::kill);
    return tags;
  }

  /** Whether a thread of the process is left. A zombie holds nothing. */
  static boolean isAlive(ProcessHandle process) {
    try {
      KernelFile status = KernelFile.read(Path.of("/proc/" + process.pid(), "status"));
      return !status.text().contains("\nState:\tZ") || status.number("Threads:") > 1;
    } catch (IOException goneOrNotLinux) {
      return process.isAlive();
    }
  }

  /** Identifies a process by ID and start time, as IDs are reused. */
  private static String name(ProcessHandle process) {
    return process.pid() + " " + process.info().startInstant().map(Object::toString).orElse("");
  }
}
