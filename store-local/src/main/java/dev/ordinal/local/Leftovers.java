package dev.ordinal.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds orphaned replicas, whose parent was killed. Each replica has a PID file beside its folder,
 * with its process ID, its start time and its parent's process ID.
 */
final class Leftovers {
  private static final Logger LOG = LoggerFactory.getLogger(Leftovers.class);
  private static final String NOTE = ".pid";
  private static final Pattern WORDS = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\d{1,18})");

  /** The system derives a process's start time from the clock, which may have been set since. */
  private static final long SAME_MILLIS = 5_000;

  private Leftovers() {}

  /**
   * Writes the PID file of a new process beside its log {@code output}. A failure, as on a full
   * disk, is only logged.
   */
  static void note(ProcessHandle process, Path output) {
    String words =
        "%d %d %d".formatted(process.pid(), started(process), ProcessHandle.current().pid());
    try {
      Files.writeString(noteBeside(output), words);
    } catch (IOException e) {
      LOG.warn(
          "cannot write the PID file of process {}: later runs will not find it", process.pid(), e);
    }
  }

  /** Removes the PID file of a process that was stopped normally. */
  static void forget(Path output) {
    try {
      Files.deleteIfExists(noteBeside(output));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete beside " + output, e);
    }
  }

  /** The orphans among the replicas whose folders are in {@code data}. */
  static List<ProcessHandle> in(Path data) {
    List<ProcessHandle> found = new ArrayList<>();
    try (DirectoryStream<Path> notes = Files.newDirectoryStream(data, "node-*" + NOTE)) {
      for (Path note : notes) {
        leftover(note).ifPresent(found::add);
      }
    } catch (IOException | DirectoryIteratorException unreadable) {
      // No folder, or that of another user.
    }
    return found;
  }

  /** The command that ends {@code processes}. */
  static String ending(List<ProcessHandle> processes) {
    return processes.stream()
        .map(process -> Long.toString(process.pid()))
        .sorted()
        .collect(Collectors.joining(" ", "kill ", ""));
  }

  private static Optional<ProcessHandle> leftover(Path note) {
    Matcher words;
    try {
      words = WORDS.matcher(Files.readString(note));
    } catch (IOException removedSince) {
      return Optional.empty();
    }
    if (!words.matches()) {
      return Optional.empty(); // Its writer was killed while writing.
    }
    long started = Long.parseLong(words.group(2));
    long starter = Long.parseLong(words.group(3));
    return ProcessHandle.of(Long.parseLong(words.group(1)))
        .filter(process -> Math.abs(started(process) - started) < SAME_MILLIS)
        .filter(process -> process.parent().map(ProcessHandle::pid).orElse(0L) != starter);
  }

  /** The start time distinguishes a process from a later one with the same ID. */
  private static long started(ProcessHandle process) {
    return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
  }

  private static Path noteBeside(Path output) {
    return output.resolveSibling(output.getFileName() + NOTE);
  }
}
