package dev.ordinal.journal.store;

import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.StateRefused.Reason;
import dev.ordinal.rocksdb.Trouble;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.RocksDBException;

/** Formats and opens the directory of a state, and checks its owner and format version. */
final class StateDirectory {
  /** The file that names RocksDB's current manifest. Every database has it. */
  private static final String POINTER = "CURRENT";

  private StateDirectory() {}

  static void format(Path dir, long cluster, Head initial) {
    if (Files.exists(dir.resolve(POINTER))) {
      throw new StateRefused(
          Reason.NOT_EMPTY,
          "cannot format %s: it already holds a state; use an empty directory, or remove this one"
                  .formatted(dir)
              + " if its node is gone for good");
    }
    try {
      Files.createDirectories(dir);
      try (RocksDatabase database = RocksDatabase.create(dir, StateMemory.SMALL)) {
        RowStateStore.format(database, cluster, initial);
      }
    } catch (RocksDBException e) {
      throw refused(dir, e);
    } catch (IOException e) {
      throw new StorageFailure(StorageFailure.Kind.STORAGE, "cannot format " + dir + ": " + e, e);
    }
  }

  static RocksDatabase open(Path dir, StateOwner owner, StateMemory memory) {
    if (!Files.exists(dir.resolve(POINTER))) {
      throw unformatted(dir, "holds no state");
    }
    try {
      List<String> present = RocksDatabase.familyNames(dir);
      if (!present.contains(StateFamily.META.label())) {
        throw unformatted(dir, "was not formatted completely");
      }
      return checked(dir, owner, RocksDatabase.open(dir, memory), StateFamily.unknown(present));
    } catch (RocksDBException e) {
      throw refused(dir, e);
    }
  }

  /**
   * Raises a state of format 4 or 5 to format 6, before rows are written that an older program
   * would misread. Format 8 follows with the feature level.
   */
  static void raiseFormat(RocksDatabase database, StateOwner owner) {
    if (MetaBytes.format(required(database, MetaBytes.OWNER_ROW)) >= MetaBytes.FORMAT_OLDEST) {
      return;
    }
    byte[] listed = database.get(StateFamily.META, MetaBytes.GENERATIONS_ROW);
    byte[] collected = database.get(StateFamily.META, MetaBytes.COLLECTED_ROW);
    Head head = MetaBytes.head(required(database, MetaBytes.HEAD_ROW));
    long last = head.order().order();
    Generations generations =
        listed != null
            ? Generations.decode(listed, last)
            : Generations.following(collected == null ? 0 : MetaBytes.collected(collected), last);
    database.write(
        new RowBatch()
            .put(
                StateFamily.META,
                MetaBytes.OWNER_ROW,
                MetaBytes.encode(owner, head.settings().level()))
            .put(StateFamily.META, MetaBytes.GENERATIONS_ROW, generations.encode()));
    // Without the new format number, an older version would report the new family as damage.
    database.flush();
  }

  /**
   * Raises the format in the same write as the head that needs it. If {@code rows} may create a
   * family, the format goes ahead of them, or a crash could leave what older programs call damage.
   */
  static void raiseFormatIn(RowBatch rows, FeatureLevel level, StateDatabase database) {
    StateOwner owner = MetaBytes.owner(required(database, MetaBytes.OWNER_ROW));
    byte[] raised = MetaBytes.encode(owner, level);
    if (rows.edits().stream().anyMatch(edit -> edit.family().isCreatedOnDemand())) {
      database.write(new RowBatch().put(StateFamily.META, MetaBytes.OWNER_ROW, raised));
    } else {
      rows.put(StateFamily.META, MetaBytes.OWNER_ROW, raised);
    }
  }

  /** Reads a metadata row that must exist. */
  static byte[] required(StateDatabase database, byte[] row) {
    byte[] value = database.get(StateFamily.META, row);
    if (value == null) {
      String name = new String(row, StandardCharsets.US_ASCII);
      throw StorageFailure.unreadable("the state", "its row '" + name + "' is missing");
    }
    return value;
  }

  /**
   * The history ID in {@code dir}. If it is unreadable, that of {@code owner}: opening will fail.
   */
  static long historyIn(Path dir, StateOwner owner) {
    try (RocksDatabase database = RocksDatabase.view(dir, StateMemory.SMALL)) {
      byte[] row = database.get(StateFamily.META, MetaBytes.OWNER_ROW);
      if (row == null || MetaBytes.format(row) > MetaBytes.FORMAT) {
        return owner.history();
      }
      return MetaBytes.owner(row).history();
    } catch (RocksDBException e) {
      throw refused(dir, e);
    }
  }

  /**
   * The head of the state in {@code dir}. With {@code verified}, all checksums are checked first.
   */
  static byte[] head(Path dir, StateOwner owner, boolean verified) {
    try (RocksDatabase database =
        checked(dir, owner, RocksDatabase.view(dir, StateMemory.SMALL), List.of())) {
      if (verified) {
        verify(database);
      }
      return formatted(dir, database, MetaBytes.HEAD_ROW);
    } catch (RocksDBException e) {
      throw refused(dir, e);
    }
  }

  private static void verify(RocksDatabase database) {
    for (Path table : database.tables()) {
      String damage = Files.exists(table) ? TableFile.damage(table) : table + " is missing";
      if (damage != null) {
        throw StorageFailure.unreadable("the state", damage);
      }
    }
  }

  private static RocksDatabase checked(
      Path dir, StateOwner owner, RocksDatabase database, List<String> unknown) {
    try {
      check(dir, owner, database, unknown);
      return database;
    } catch (RuntimeException e) {
      database.close();
      throw e;
    }
  }

  private static void check(
      Path dir, StateOwner owner, RocksDatabase database, List<String> unknown) {
    byte[] row = formatted(dir, database, MetaBytes.OWNER_ROW);
    int format = MetaBytes.format(row);
    if (format > MetaBytes.FORMAT) {
      throw new StateRefused(
          Reason.NEWER_FORMAT,
          "%s has format %d, this program knows formats up to %d: use the program that wrote it"
              .formatted(dir, format, MetaBytes.FORMAT));
    }
    if (format < 1 || !unknown.isEmpty()) {
      throw new StateRefused(
          Reason.DAMAGED,
          "the state in %s is damaged: format %d, unknown column families %s"
              .formatted(dir, format, unknown));
    }
    StateOwner present = MetaBytes.owner(row);
    if (!present.equals(owner)) {
      throw new StateRefused(
          Reason.OTHER_OWNER, "%s belongs to %s, not to %s".formatted(dir, present, owner));
    }
  }

  /** A row that {@link #format} writes. */
  private static byte[] formatted(Path dir, RocksDatabase database, byte[] row) {
    byte[] value = database.get(StateFamily.META, row);
    if (value == null) {
      throw unformatted(dir, "was not formatted completely");
    }
    return value;
  }

  private static StateRefused unformatted(Path dir, String why) {
    return new StateRefused(
        Reason.UNFORMATTED,
        "%s %s: run 'ordinal format' once for a new node, in an empty directory; if this node lost"
                .formatted(dir, why)
            + " its disk, run 'ordinal format --join' with its old number, and start it with"
            + " --address and --join");
  }

  /** Translates RocksDB's failure to open {@code dir}. */
  private static RuntimeException refused(Path dir, RocksDBException cause) {
    String text = String.valueOf(cause.getMessage());
    if (Trouble.isInUse(cause, dir)) {
      return new StateRefused(
          Reason.IN_USE,
          "%s is open in another process: stop that one first (%s)".formatted(dir, text));
    }
    return switch (Trouble.of(cause)) {
      case DAMAGED, MISSING ->
          new StateRefused(Reason.DAMAGED, "the state in %s is damaged (%s)".formatted(dir, text));
      case NEWER_FORMAT ->
          new StateRefused(
              Reason.NEWER_FORMAT,
              "%s has files that only a newer program reads: use the program that wrote it (%s)"
                  .formatted(dir, text));
      case REFUSED ->
          new StorageFailure(
              StorageFailure.Kind.STORAGE,
              "cannot open the state in %s: %s".formatted(dir, text),
              cause);
    };
  }
}
