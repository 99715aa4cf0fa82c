package dev.ordinal.agent;

import dev.ordinal.terminal.Complaint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Finds the data of an agent that has no {@code --data}, wherever it is started. */
final class DefaultFolder {
  private static final Path FOLDER = Path.of(".ordinal", "agent");

  private DefaultFolder() {}

  /**
   * Returns the folder in {@code home}, unless an agent of 0.9.0 or older has left an instance in
   * {@code current}. That folder cannot move, because containers are labelled with its path, so the
   * one in {@code home} becomes a link to it.
   */
  static Path find(Path home, Path current) throws IOException {
    Path usual = home.toAbsolutePath().resolve(FOLDER);
    Path linked =
        Files.isSymbolicLink(usual) ? usual.resolveSibling(Files.readSymbolicLink(usual)) : usual;
    Path former = current.toAbsolutePath().resolve(FOLDER);
    if (former.equals(usual)
        || former.equals(linked)
        || !Files.exists(former.resolve("instance"))) {
      return linked;
    } else if (!Files.exists(usual, LinkOption.NOFOLLOW_LINKS)) {
      link(usual, former);
    } else if (!Files.exists(usual) || !Files.isSameFile(usual, former)) {
      System.err.printf(
          "this agent keeps its instance in %s, not in %s; always give it --data %1$s%n",
          former, usual);
    }
    return former;
  }

  private static void link(Path usual, Path former) {
    try {
      Files.createDirectories(usual.getParent());
      Files.createSymbolicLink(usual, former);
      System.err.printf("this agent keeps its instance in %s; %s now links there%n", former, usual);
    } catch (IOException failure) {
      throw new IllegalArgumentException(
          "cannot link %s to the instance in %s: %s; give --data %2$s"
              .formatted(usual, former, Complaint.words(failure)),
          failure);
    }
  }
}
