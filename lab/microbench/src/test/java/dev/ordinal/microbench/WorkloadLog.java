package dev.ordinal.microbench;

import dev.ordinal.bench.load.RandomRows;
import dev.ordinal.consensus.entry.Batch;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.RocksStateStore;
import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Stamp;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Writes the log entries of a workload to a file, for {@link Replay}. It applies them to a journal
 * as it goes, because schedulers need their outcomes. The same options give the same file.
 *
 * <p>An entry is the BE32 number of its operations, a BE32 length, and a plain {@link Batch}.
 */
final class WorkloadLog {
  private static final StateOwner OWNER = new StateOwner(1, 1);
  private static final long FIRST_MILLIS = 1_800_000_000_000L;

  private final Journal journal;
  private final DataOutputStream out;
  private List<byte[]> applied = List.of();
  private long operations;

  private WorkloadLog(Journal journal, DataOutputStream out) {
    this.journal = journal;
    this.out = out;
  }

  /** The file in {@code folder} for the system properties. It is written unless it exists. */
  static Path in(Path folder, long wanted) throws IOException {
    int schedulers = Integer.getInteger("schedulers", 16);
    int batch = Integer.getInteger("batch", 128);
    boolean isPuts = Boolean.getBoolean("puts");
    String load = isPuts ? "puts" : schedulers + "-schedulers";
    Path file = folder.resolve(String.format(Locale.ROOT, "%s-%d-%d.log", load, batch, wanted));
    if (Files.exists(file)) {
      return file;
    }
    System.err.println("writing " + file.getFileName() + ", which later runs reuse");
    Path scratch = Files.createTempDirectory(folder, "writing");
    try (Journal journal = newJournal(scratch.resolve("state"));
        var out = Files.newOutputStream(scratch.resolve("log"))) {
      WorkloadLog log =
          new WorkloadLog(journal, new DataOutputStream(new BufferedOutputStream(out)));
      var _ = log.setUp(new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_7)));
      Runnable slot = isPuts ? log.puts(batch) : new LoggedSchedulers(log, schedulers, batch);
      while (log.operations < wanted) {
        slot.run();
      }
      log.out.flush();
      Files.move(scratch.resolve("log"), file);
    } finally {
      delete(scratch);
    }
    return file;
  }

  private static Journal newJournal(Path dir) {
    RocksStateStore.format(dir, OWNER.cluster(), Head.initial(1, Horizon.Limits.SMALL));
    return Journal.openWithoutThreads(RocksStateStore.open(dir, OWNER, StateMemory.SMALL));
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }

  /** Each run writes a slot with {@code batch} puts, as one client sends them. */
  private Runnable puts(int batch) {
    RandomRows rows = new RandomRows(10_000, 256, 1);
    long session = openSession(1);
    return () -> {
      List<Command> commands = new ArrayList<>();
      for (int i = 0; i < batch; i++) {
        Key key = Key.wrap(rows.key().toBytes());
        Operation put = new Operation.Put(key, Value.wrap(rows.value().toBytes()), true);
        Origin origin = new Origin(session, operations + i + 1, operations);
        Command submit = new Command.Submit(Transaction.blind(List.of(put)).from(origin));
        commands.add(i == 0 ? stamped(submit, batch - 1) : submit);
      }
      var _ = apply(commands);
      write(batch);
    };
  }

  long openSession(int nonce) {
    return ((Outcome.SessionOpened) setUp(new Command.OpenSession(600_000, "bench", nonce)))
        .session();
  }

  /** Applies and writes a slot that counts as no operation. */
  Outcome setUp(Command command) {
    Outcome outcome = apply(List.of(command)).getFirst();
    write(0);
    return outcome;
  }

  /** Adds the leader's stamp, which also holds for the {@code following} commands. */
  Command stamped(Command command, int following) {
    Stamp stamp = new Stamp(FIRST_MILLIS + journal.head().slot().slot(), "");
    return new Command.Stamped(command, stamp, following);
  }

  /** Applies the next slot. The caller must then {@link #write} it. */
  List<Outcome> apply(List<Command> commands) {
    applied = commands.stream().map(CommandEncoder::encode).toList();
    return journal.apply(journal.head().slot().slot() + 1, Digest.START, commands, 0);
  }

  /** Writes the slot that was applied last, which has done {@code count} operations. */
  void write(int count) {
    Payload plain = Batch.encode(applied.stream().map(Payload::wrap).toList());
    try {
      out.writeInt(count);
      out.writeInt(plain.length());
      out.write(plain.bytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    operations += count;
  }
}
