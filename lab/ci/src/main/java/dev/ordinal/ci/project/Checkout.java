package dev.ordinal.ci.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A Git checkout. Files are named by their paths relative to its root. */
public record Checkout(Path root) {
  /** Returns the files that Git tracks, or would add. */
  public SortedSet<String> files() {
    SortedSet<String> files = list("ls-files", "-z", "--cached", "--others", "--exclude-standard");
    files.removeIf(file -> !Files.isRegularFile(root.resolve(file)));
    return files;
  }

  /** Returns the files that differ from a commit, with new and deleted ones. */
  public SortedSet<String> changedSince(String commit) {
    SortedSet<String> files = list("diff", "-z", "--name-only", "--no-renames", commit, "--");
    files.addAll(list("ls-files", "-z", "--others", "--exclude-standard"));
    return files;
  }

  public String read(String file) {
    try {
      return Files.readString(root.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  private SortedSet<String> list(String... arguments) {
    SortedSet<String> files = new TreeSet<>(List.of(git(arguments).split("\0", -1)));
    files.remove("");
    return files;
  }

  /** Runs Git, and returns its output. */
  public String git(String... arguments) {
    List<String> command = Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
    try {
      Process git =
          new ProcessBuilder(command)
              .directory(root.toFile())
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      String output = new String(git.getInputStream().readAllBytes(), UTF_8);
      if (git.onExit().join().exitValue() != 0) {
        throw new IllegalArgumentException("'" + String.join(" ", command) + "' failed in " + root);
      }
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run git; install it", e);
    }
  }
}
