package dev.ordinal.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Remembers which container instance an agent is: in a file, so that it survives a restart. */
public final class Identity {
  /** A hypervisor gives each clone another one. Only root can read it. */
  private static final Path HARDWARE_ID = Path.of("/sys/class/dmi/id/product_uuid");

  private static final String MACHINE = "machine";
  private static final String NOTE = "fence";
  private static final String ENDS = "ends";
  private static final String GPUS = "gpus";

  private final Optional<Path> file;
  private final Path hardwareId;

  /** The ARN, if there is no file. */
  private volatile @Nullable String known;

  /** What is left for the next agent if there is no file, by the extension that it would have. */
  private final Map<String, String> notes = new ConcurrentHashMap<>();

  /**
   * @param file empty: it is kept in memory
   */
  public Identity(Optional<Path> file) {
    this(file, HARDWARE_ID);
  }

  Identity(Optional<Path> file, Path hardwareId) {
    this.file = file.map(Path::toAbsolutePath);
    this.hardwareId = hardwareId;
  }

  /** Returns a copy in memory, as a clone of the machine has it. */
  public Identity copy() {
    Identity copy = new Identity(Optional.empty());
    read().ifPresent(copy::write);
    return copy;
  }

  /** Whether the file is known to have been written on other hardware. */
  boolean isOfAnotherMachine() {
    return read().isPresent()
        && sibling(MACHINE)
            .flatMap(Identity::text)
            .flatMap(noted -> text(hardwareId).filter(own -> !own.equalsIgnoreCase(noted)))
            .isPresent();
  }

  static Optional<String> text(Path path) {
    try {
      return Optional.of(Files.readString(path).strip()).filter(text -> !text.isEmpty());
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  void forget() {
    known = null;
    try {
      if (file.isPresent()) {
        Files.deleteIfExists(file.get());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + file.get(), e);
    }
  }

  /** A further file that belongs to this instance; empty: it has no files. */
  Optional<Path> sibling(String extension) {
    return file.map(own -> own.resolveSibling(own.getFileName() + "." + extension));
  }

  /** The IDs of the GPUs that the last agent was given; empty: they are not known. */
  Optional<List<String>> readGpus() {
    return sibling(GPUS).flatMap(Identity::text).map(text -> text.lines().toList());
  }

  void writeGpus(List<String> ids) {
    try {
      if (file.isPresent() && !readGpus().equals(Optional.of(ids))) {
        replace(sibling(GPUS).orElseThrow(), String.join("\n", ids));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + sibling(GPUS).orElseThrow(), e);
    }
  }

  /** What the last agent has left for this one; empty: nothing. */
  Optional<String> readNote() {
    return load(NOTE);
  }

  /** Replaces the note for the next agent; empty: deletes it. */
  void writeNote(Optional<String> text) throws IOException {
    save(NOTE, text);
  }

  /** See {@link UnsentEnds}. */
  Optional<String> readEnds() {
    return load(ENDS);
  }

  void writeEnds(Optional<String> text) throws IOException {
    save(ENDS, text);
  }

  private Optional<String> load(String extension) {
    return file.isEmpty()
        ? Optional.ofNullable(notes.get(extension))
        : sibling(extension).flatMap(Identity::text);
  }

  private void save(String extension, Optional<String> text) throws IOException {
    if (file.isEmpty()) {
      notes.compute(extension, (_, _) -> text.orElse(null));
    } else if (text.isEmpty()) {
      Files.deleteIfExists(sibling(extension).orElseThrow());
    } else {
      replace(sibling(extension).orElseThrow(), text.get());
    }
  }

  /** Other processes read the file, and must not find it empty. */
  private static void replace(Path target, String text) throws IOException {
    Files.createDirectories(target.getParent());
    Path draft = target.resolveSibling(target.getFileName() + ".draft");
    Files.writeString(draft, text);
    Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
  }

  /** The ARN of the instance; empty: there is none yet. */
  public Optional<String> read() {
    try {
      return file.isPresent() && Files.exists(file.get())
          ? Optional.of(Files.readString(file.get()).strip())
          : Optional.ofNullable(known);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file.get(), e);
    }
  }

  void write(String instance) {
    if (file.isEmpty()) {
      known = instance;
      return;
    }
    try {
      replace(file.get(), instance + "\n");
      Files.writeString(sibling(MACHINE).orElseThrow(), text(hardwareId).orElse(""));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file.get(), e);
    }
  }
}
