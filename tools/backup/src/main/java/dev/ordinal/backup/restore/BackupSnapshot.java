package dev.ordinal.backup.restore;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.ArchiveOptions;
import dev.ordinal.backup.archive.ChainReader;
import dev.ordinal.backup.archive.Inspector;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.client.StoreMoment;
import dev.ordinal.client.admin.LeaseTrace;
import dev.ordinal.client.internal.wire.RowCodec;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.terminal.MomentArgument;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** The rows of a backup at one moment. They are loaded into a folder in {@code java.io.tmpdir}. */
public final class BackupSnapshot implements AutoCloseable {
  private final Scratch scratch;
  private final StoreMoment moment;
  private final HistoryId history;

  private BackupSnapshot(Scratch scratch, StoreMoment moment, HistoryId history) {
    this.scratch = scratch;
    this.moment = moment;
    this.history = history;
  }

  /**
   * Loads the backup at {@code address}.
   *
   * @param progress gets a line now and then
   * @throws BackupException if the backup cannot be read, or does not have the moment
   */
  public static BackupSnapshot open(
      ArchiveOptions options, String address, MomentArgument moment, Consumer<String> progress) {
    try (Archive archive = options.open(address)) {
      return open(archive, moment, progress);
    }
  }

  /** The same for a backup that is open. */
  public static BackupSnapshot open(
      Archive archive, MomentArgument moment, Consumer<String> progress) {
    MomentFinder finder = new MomentFinder(archive, new Inspector(archive).inspect());
    RestorePoint point = finder.find(moment, Long.MAX_VALUE);
    Optional<Instant> time =
        finder
            .record(point.order())
            .filter(record -> record.getTimeMillis() > 0)
            .map(record -> Instant.ofEpochMilli(record.getTimeMillis()));
    Scratch scratch = new Scratch(Path.of(System.getProperty("java.io.tmpdir")), point.order());
    try {
      // The digest ends the loading, and so finds an incomplete backup now.
      var _ =
          point.load(new ChainReader(archive, progress), scratch.state(), scratch.state()::digest);
    } catch (InterruptedException e) {
      scratch.close();
      Thread.currentThread().interrupt();
      throw new BackupException(BackupException.Kind.UNAVAILABLE, "interrupted", e);
    } catch (RuntimeException e) {
      scratch.close();
      throw e;
    }
    return new BackupSnapshot(
        scratch,
        new StoreMoment(OrderId.of(point.order()), time),
        new HistoryId(archive.history()));
  }

  public StoreMoment moment() {
    return moment;
  }

  public HistoryId history() {
    return history;
  }

  /** Passes the rows with this prefix to {@code each}, ascending by key. */
  public void scan(Key prefix, Consumer<Row> each) {
    scratch.state().scan(prefix.toBytes(), row -> each.accept(RowCodec.row(row)));
  }

  /**
   * All keys that depend on a lease. Renewals are not saved, so a granted one has its full time.
   */
  public Map<Key, LeaseTrace> traces() {
    Map<Key, LeaseTrace> traces = new HashMap<>();
    Map<Key, Long> claimed = new HashMap<>();
    for (LeaseImage lease : scratch.state().leases()) {
      long left = Math.max(1, lease.header().remainingMillis(scratch.state().clockMillis()));
      LeaseTrace trace = new LeaseTrace(OptionalLong.of(left), OptionalLong.of(0));
      lease.keys().forEach(key -> traces.put(Key.of(key.bytes()), trace));
      lease.claims().forEach((key, claim) -> claimed.merge(Key.of(key.bytes()), claim, Long::sum));
    }
    claimed.forEach(
        (key, sum) -> traces.put(key, new LeaseTrace(OptionalLong.empty(), OptionalLong.of(sum))));
    return traces;
  }

  /** The trace of a key that {@link #traces} lacks. Times to live are too many to hold at once. */
  public LeaseTrace traceWithoutLease(Key key) {
    long clock = scratch.state().clockMillis();
    OptionalLong deadline = scratch.state().deadlineOf(key.toBytes());
    return new LeaseTrace(
        deadline.stream().map(end -> Math.max(1, end - clock)).findAny(), OptionalLong.of(0));
  }

  @Override
  public void close() {
    scratch.close();
  }
}
