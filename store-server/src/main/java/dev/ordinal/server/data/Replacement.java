package dev.ordinal.server.data;

import dev.ordinal.server.files.Folders;
import java.io.Serial;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * The marker of a replica whose store has been recovered without it. Such replicas could form a
 * majority of their own, so they do not start again, even while the survivor is down.
 */
public final class Replacement {
  private static final String FILE = "replaced";

  private Replacement() {}

  /** The replica must not run. */
  public static final class Replaced extends RuntimeException {
    @Serial private static final long serialVersionUID = 1L;

    private Replaced(Path dir, String successor) {
      super(
          ("the store was recovered without this replica: format an empty directory with --join"
                  + " --history %s; only if the recovered store is gone for good, delete %s")
              .formatted(successor, dir.resolve(FILE)));
    }
  }

  /** Writes the marker durably. Returns the reason to stop, even if the disk fails. */
  public static Replaced note(Path dir, UUID successor) {
    Replaced why = new Replaced(dir, successor.toString());
    try {
      Folders.replace(dir.resolve(FILE), successor + "\n");
    } catch (UncheckedIOException e) {
      why.addSuppressed(e);
    }
    return why;
  }

  /** The history that has replaced that of {@code dir}, if the replica has met it. */
  public static Optional<String> successor(Path dir) {
    return Folders.poll(dir.resolve(FILE), String::strip);
  }

  /** Throws {@link Replaced} if {@code dir} has the marker. */
  public static void requireNone(Path dir) {
    Optional<String> successor = successor(dir);
    if (successor.isPresent()) {
      throw new Replaced(dir, successor.get());
    }
  }
}
