package dev.ordinal.chaos.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The current fault of a disk, in a file beside it, which the replica's process reads. A second
 * file has one byte for each time that a fault took effect; it outlives the process.
 */
record FaultNote(Path note, Path strikes) {
  private static final Duration LOOK = Duration.ofMillis(20);

  /** For the data directory {@code disk}. */
  static FaultNote beside(Path disk) {
    return new FaultNote(
        disk.resolveSibling(disk.getFileName() + ".fault"),
        disk.resolveSibling(disk.getFileName() + ".strikes"));
  }

  /** Replaces the previous fault. */
  void write(DiskFault fault, DiskWrite at) {
    try {
      Path draft = note.resolveSibling(note.getFileName() + ".draft");
      Files.writeString(draft, fault + " " + at);
      Files.move(draft, note, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + note, e);
    }
  }

  void erase() {
    try {
      Files.deleteIfExists(note);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot erase " + note, e);
    }
  }

  long struck() {
    try {
      return Files.exists(strikes) ? Files.size(strikes) : 0;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + strikes, e);
    }
  }

  /** The kind of write that the fault waits for; null if there is no fault. */
  @Nullable DiskWrite target() {
    List<String> words = words();
    return words.isEmpty() ? null : DiskWrite.valueOf(words.getLast());
  }

  /** Returns and counts the fault for {@code write}; null if there is none. */
  @Nullable DiskFault strike(DiskWrite write) {
    List<String> words = words();
    if (words.isEmpty() || DiskWrite.valueOf(words.getLast()) != write) {
      return null;
    }
    DiskFault fault = DiskFault.valueOf(words.getFirst());
    try {
      if (!fault.lasts() && !Files.deleteIfExists(note)) {
        return null;
      }
      Files.write(strikes, new byte[1], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      return fault;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot follow " + note, e);
    }
  }

  /** Blocks for as long as the fault waits for {@code write}, as a hung system call does. */
  void awaitRepair(DiskWrite write) {
    while (target() == write) {
      Uninterruptibles.sleepUninterruptibly(LOOK);
    }
  }

  private List<String> words() {
    try {
      return Files.exists(note) ? List.of(Files.readString(note).split(" ", -1)) : List.of();
    } catch (NoSuchFileException erased) {
      return List.of();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + note, e);
    }
  }
}
