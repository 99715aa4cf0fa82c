package dev.ordinal.server.data;

import dev.ordinal.server.files.Folders;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A file that the operator writes into a data directory: certificate names, one on each line, that
 * this replica lets in as nodes. It is the way out when no quorum is left to admit them.
 */
public final class TrustedNodes {
  public static final String FILE = "trusted-nodes";

  private TrustedNodes() {}

  /** Empty without the file. Throws {@link java.io.UncheckedIOException} if it is unreadable. */
  public static Set<String> in(Path dir) {
    return Folders.poll(dir.resolve(FILE), TrustedNodes::names).orElse(Set.of());
  }

  private static Set<String> names(String text) {
    return text.lines()
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toUnmodifiableSet());
  }
}
