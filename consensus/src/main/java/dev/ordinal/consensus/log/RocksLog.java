package dev.ordinal.consensus.log;

import dev.ordinal.consensus.core.ConfigurationRange;
import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.rocksdb.Manifest;
import dev.ordinal.rocksdb.Trouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/** The log in a RocksDB of its own: one group is one write batch and one sync. */
public final class RocksLog implements LogStore {
  private static final String DATABASE = "db";
  private static final String MARK = "mark";

  /** While groups are written, the mark is synced this often, unless the disk is slow. */
  private static final long MARK_AGE_NANOS = 1_000_000_000L;

  /** Commits wait behind the mark, so it gets at most one sync in this many. */
  private static final int SYNCS_PER_MARK = 10;

  private final LogDatabase database;
  private final MarkFile marks;
  private volatile HardState state;
  private volatile LogFigures figures = LogFigures.NONE;
  private volatile @Nullable LogFailure failure;
  private long markSyncedNanos = System.nanoTime();

  /** How long the last write of a group took to become durable, without the mark. */
  private long syncNanos;

  private final LogCleaner cleaner;

  private RocksLog(LogDatabase database, MarkFile marks, HardState state) {
    this.database = database;
    this.marks = marks;
    this.state = state;
    this.cleaner = new LogCleaner(database, e -> fail("drop old entries", e));
  }

  /** Makes an empty log in {@code dir}, which must not exist. */
  static void create(Path dir, Configuration first) throws IOException {
    Files.createDirectory(dir);
    Path path = dir.resolve(DATABASE);
    try (LogDatabase database = new LogDatabase(path, true)) {
      database.putHard(HardState.formatted(first));
      database.commit();
    } catch (RocksDBException e) {
      throw failed("create the log in " + path, e);
    }
    MarkFile.create(dir.resolve(MARK));
    DataDirectory.sync(dir);
  }

  /**
   * Opens the log of a data directory.
   *
   * @throws DirectoryRefused if the directory is not formatted, or is open in another process
   * @throws LogFailure on an I/O error
   */
  public static Opened open(Path dataDirectory) {
    DataDirectory.identify(dataDirectory);
    Path dir = DataDirectory.log(dataDirectory);
    if (!Files.exists(dir.resolve(DATABASE)) || !Files.exists(dir.resolve(MARK))) {
      return damaged(dir, "the log or its mark file is missing");
    }
    LogDatabase database;
    try {
      Manifest.check(dir.resolve(DATABASE));
      database = new LogDatabase(dir.resolve(DATABASE), false);
    } catch (RocksDBException e) {
      return refused(dir, e);
    }
    Opened opened;
    try {
      opened = open(dir, database);
    } catch (RuntimeException e) {
      database.close();
      throw e;
    }
    if (opened instanceof Opened.Damaged) {
      database.close();
    }
    return opened;
  }

  private static Opened refused(Path dir, RocksDBException e) {
    String message = String.valueOf(e.getMessage());
    if (Trouble.isInUse(e, dir.resolve(DATABASE))) {
      throw new DirectoryRefused(
          DirectoryRefused.Reason.IN_USE,
          "the log in " + dir + " is open in another process (" + message + "): stop that first");
    }
    return switch (Trouble.of(e)) {
      case DAMAGED, MISSING -> damaged(dir, message);
      case NEWER_FORMAT ->
          throw new DirectoryRefused(
              DirectoryRefused.Reason.OTHER_FORMAT,
              "%s has files that only a newer program reads: use the program that wrote it (%s)"
                  .formatted(dir, message));
      case REFUSED -> throw failed("open the log in " + dir, e);
    };
  }

  private static Opened open(Path dir, LogDatabase database) {
    try {
      String notTaken = database.optionsNotTaken(dir.resolve(DATABASE));
      if (!notTaken.isEmpty()) {
        throw new IllegalStateException(
            "RocksDB changed options that the log relies on: " + notTaken);
      }
      Optional<MarkFile> marks = MarkFile.open(dir.resolve(MARK));
      if (marks.isEmpty()) {
        return damaged(dir, "both copies in the mark file are corrupt");
      }
      return verify(dir, database, marks.get());
    } catch (RocksDBException e) {
      return refused(dir, e);
    } catch (IOException e) {
      throw new LogFailure(LogFailure.Kind.STORAGE, "cannot open the log in " + dir + ": " + e, e);
    }
  }

  private static Opened verify(Path dir, LogDatabase database, MarkFile marks)
      throws IOException, RocksDBException {
    Mark mark = marks.mark();
    RocksLog log;
    RecoveredState recovered;
    try {
      log = new RocksLog(database, marks, EntryCodec.decodeHard(database.hard()));
      recovered = log.recovered();
    } catch (LogFailure e) {
      marks.close();
      if (e.kind() != LogFailure.Kind.CORRUPT) {
        throw e;
      }
      return damaged(dir, e.getMessage());
    }
    if (recovered.writeGroup() < mark.synced()) {
      marks.close();
      return damaged(
          dir,
          "group %d was durable, the log ends at %d"
              .formatted(mark.synced(), recovered.writeGroup()));
    }
    if (recovered.promised().compareTo(mark.promised()) < 0) {
      marks.close();
      return damaged(
          dir, "%s was promised, the log says %s".formatted(mark.promised(), recovered.promised()));
    }
    marks.write(mark.nextBoot().synced(recovered.writeGroup(), recovered.promised()));
    marks.sync();
    log.cleaner.start(log.base().slot());
    return mark.begun() > recovered.writeGroup()
        ? new Opened.Torn(log, recovered, mark.begun())
        : new Opened.Clean(log, recovered);
  }

  private static Opened damaged(Path dir, @Nullable String what) {
    return new Opened.Damaged(
        "the log in %s is damaged: %s; this node may have lost votes: replace it with a new one"
            .formatted(dir, what));
  }

  @Override
  public void write(long group, List<LogChange> changes) {
    checkUsable();
    long started = System.nanoTime();
    HardState now = state;
    HardState next = now.after(group, changes, slot -> hashThrough(slot, now.base()));
    long appended = 0;
    long bytes = 0;
    try {
      marks.write(marks.mark().begun(group));
      long last = state.last();
      for (LogChange change : changes) {
        switch (change) {
          case LogChange.Append(LoggedEntry logged) -> {
            byte[] key = EntryCodec.key(logged.slot());
            database.putEntry(key, EntryCodec.encode(key, logged));
            last = logged.slot();
            appended++;
            bytes += logged.entry().payload().length();
          }
          case LogChange.TruncateFrom(long slot) -> {
            for (; last >= slot; last--) {
              database.deleteEntry(last);
            }
          }
          case LogChange.RaiseBase(LogPoint base) -> last = Math.max(last, base.slot());
          case LogChange.SetBallots _, LogChange.SetRange _, LogChange.SetDecided _ -> {}
        }
      }
      commit(next);
    } catch (RocksDBException | IOException e) {
      throw fail("write group " + group, e);
    }
    figures = figures.plus(appended, bytes, System.nanoTime() - started);
  }

  /** A new promise is synced to the mark before it is sent, so its loss is always detected. */
  private void commit(HardState next) throws RocksDBException, IOException {
    boolean promises = !next.promised().equals(state.promised());
    database.putHard(next);
    long began = System.nanoTime();
    database.commit();
    syncNanos = System.nanoTime() - began;
    boolean raised = next.base().slot() > state.base().slot();
    state = next;
    if (raised) {
      cleaner.clean(next.base().slot());
    }
    marks.write(marks.mark().synced(next.group(), next.promised()));
    if (promises || isMarkOlderThan(MARK_AGE_NANOS)) {
      syncMark();
    }
  }

  private boolean isMarkOlderThan(long nanos) {
    return System.nanoTime() - markSyncedNanos >= Math.max(nanos, SYNCS_PER_MARK * syncNanos);
  }

  private void syncMark() throws IOException {
    marks.sync();
    markSyncedNanos = System.nanoTime();
  }

  @Override
  public List<LoggedEntry> read(long from, long through, long payloadBytesMax) {
    checkUsable();
    cleaner.hold();
    try {
      HardState now = state;
      long end = Math.min(through, now.last());
      if (from <= now.base().slot() || from > end) {
        return List.of();
      }
      return read(from, end, hashThrough(from - 1, now.base()), payloadBytesMax);
    } catch (RocksDBException e) {
      throw fail("read slots " + from + " through " + through, e);
    } catch (LogFailure e) {
      failure = e;
      throw e;
    } finally {
      cleaner.release();
    }
  }

  private List<LoggedEntry> read(long from, long through, EntryHash before, long payloadBytesMax)
      throws RocksDBException {
    ReadRun run = new ReadRun(from, before, payloadBytesMax);
    boolean[] full = {false};
    database.scan(
        from,
        through,
        (key, value) -> {
          full[0] = !run.add(EntryCodec.decode(key, value));
          return !full[0];
        });
    if (!full[0] && run.through() < through) {
      throw new LogFailure(
          LogFailure.Kind.CORRUPT,
          "slot " + (run.through() + 1) + " is missing from the log, which ends at " + through,
          null);
    }
    return run.entries();
  }

  /**
   * {@code slot} must be at or after {@code base}, and the caller must keep later entries from
   * being deleted.
   */
  private EntryHash hashThrough(long slot, LogPoint base) {
    if (slot == base.slot()) {
      return base.hash();
    }
    byte[] key = EntryCodec.key(slot);
    try {
      return EntryCodec.decode(key, database.entry(key)).hash();
    } catch (RocksDBException e) {
      throw fail("read slot " + slot, e);
    }
  }

  private RecoveredState recovered() throws RocksDBException {
    HardState now = state;
    EntryHash decidedHash = hashThrough(now.decided(), now.base());
    List<LoggedEntry> tail =
        now.last() == now.decided()
            ? List.of()
            : read(now.decided() + 1, now.last(), decidedHash, Long.MAX_VALUE);
    return new RecoveredState(
        now.group(),
        now.promised(),
        now.accepted(),
        now.range(),
        new RecoveredState.Extent(now.base(), bytes()),
        now.decided(),
        decidedHash,
        tail);
  }

  @Override
  public LogPoint base() {
    return state.base();
  }

  @Override
  public ConfigurationRange range() {
    return state.range();
  }

  @Override
  public long bytes() {
    try {
      return database.entryBytes();
    } catch (RocksDBException e) {
      throw fail("measure the entries", e);
    }
  }

  @Override
  public void syncMetadata() {
    checkUsable();
    try {
      if (isMarkOlderThan(0)) {
        syncMark();
      }
    } catch (IOException e) {
      throw fail("sync the mark", e);
    }
  }

  @Override
  public long boot() {
    return marks.mark().boot();
  }

  @Override
  public LogFigures figures() {
    return figures;
  }

  @Override
  public List<Path> tables() {
    return database.tables();
  }

  @Override
  public long nativeBytes() {
    try {
      return database.nativeBytes();
    } catch (RocksDBException e) {
      throw failed("measure the log in " + database.name(), e);
    }
  }

  @Override
  public void close() {
    cleaner.close();
    if (failure == null) {
      try {
        marks.sync();
        marks.close();
      } catch (IOException e) {
        failure = new LogFailure(LogFailure.Kind.STORAGE, "cannot close the mark: " + e, e);
      }
    }
    database.close();
  }

  private void checkUsable() {
    LogFailure earlier = failure;
    if (earlier != null) {
      throw new LogFailure(
          earlier.kind(), "the log failed before: " + earlier.getMessage(), earlier);
    }
  }

  private LogFailure fail(String what, Exception e) {
    LogFailure failed = failed(what + " of the log in " + database.name(), e);
    failure = failed;
    return failed;
  }

  private static LogFailure failed(String what, Exception e) {
    return new LogFailure(kindOf(e), "cannot " + what + ": " + e.getMessage(), e);
  }

  private static LogFailure.Kind kindOf(Exception e) {
    if (!(e instanceof RocksDBException error)) {
      return LogFailure.Kind.STORAGE;
    }
    return switch (Trouble.of(error)) {
      case DAMAGED -> LogFailure.Kind.CORRUPT;
      case NEWER_FORMAT -> LogFailure.Kind.NEWER_FORMAT;
      case MISSING, REFUSED -> LogFailure.Kind.STORAGE;
    };
  }
}
