package dev.ordinal.node.pool;

import dev.ordinal.common.Printable;
import dev.ordinal.terminal.Complaint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The pools in a server's folder {@code providers}.
 *
 * @param mistakes one line for each file that is not valid
 */
public record PoolFiles(List<PoolFile> valid, List<String> mistakes) {
  public static final PoolFiles NONE = new PoolFiles(List.of(), List.of());

  private static final String SUFFIX = ".conf";

  /** Reads a folder, which need not exist. Pools belong to {@code cluster} by default. */
  public static PoolFiles read(Path folder, String cluster) {
    if (!Files.isDirectory(folder)) {
      return NONE;
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return read(
          entries.filter(each -> each.toString().endsWith(SUFFIX)).sorted().toList(), cluster);
    } catch (IOException failure) {
      return new PoolFiles(List.of(), List.of(folder + ": " + Complaint.words(failure)));
    }
  }

  private static PoolFiles read(List<Path> files, String cluster) {
    List<PoolFile> valid = new ArrayList<>();
    List<String> mistakes = new ArrayList<>();
    for (Path file : files) {
      String name = file.getFileName().toString();
      try {
        valid.add(
            PoolFile.parse(
                name.substring(0, name.length() - SUFFIX.length()),
                Files.readString(file),
                cluster));
      } catch (IOException | IllegalArgumentException failure) {
        mistakes.add(Printable.line(file + ": " + Complaint.words(failure)));
      }
    }
    return new PoolFiles(valid, mistakes);
  }
}
