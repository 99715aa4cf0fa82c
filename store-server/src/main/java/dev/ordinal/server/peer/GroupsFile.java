package dev.ordinal.server.peer;

import dev.ordinal.consensus.disk.Boot;
import dev.ordinal.consensus.log.SealedText;
import dev.ordinal.server.files.Folders;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A write group for each boot in a file of boots. The groups have a file of their own. Not safe for
 * use by several threads.
 */
final class GroupsFile {
  private final Path file;

  /** By the text of the boot. */
  private Map<String, Long> groups;

  /** Loads the file beside {@code boots}. A corrupt one is ignored, like a missing one. */
  GroupsFile(Path boots) {
    this.file = boots.resolveSibling(boots.getFileName() + ".groups");
    this.groups = Folders.read(file, GroupsFile::decode).orElse(Map.of());
  }

  /** Returns {@code boot} with its saved group, if it has one. */
  Boot complete(Boot boot) {
    long group = groups.getOrDefault(BootText.of(boot), Boot.UNKNOWN);
    return new Boot(boot.boot(), boot.process(), group);
  }

  /** Replaces all groups with those of {@code boots}, durably, unless nothing has changed. */
  void save(Stream<Boot> boots) {
    Map<String, Long> next =
        boots.collect(Collectors.toMap(BootText::of, Boot::foundGroup, Math::min, TreeMap::new));
    if (!next.equals(groups)) {
      StringBuilder lines = new StringBuilder();
      next.forEach((boot, group) -> lines.append(group).append(' ').append(boot).append('\n'));
      Folders.replace(file, SealedText.seal(lines.toString()));
      groups = next;
    }
  }

  private static Map<String, Long> decode(String sealed) {
    return SealedText.open(sealed)
        .lines()
        .map(line -> line.split(" ", 2))
        .collect(Collectors.toMap(words -> words[1], words -> Long.valueOf(words[0])));
  }
}
