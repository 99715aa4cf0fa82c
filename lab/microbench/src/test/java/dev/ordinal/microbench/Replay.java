package dev.ordinal.microbench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.ThreadMXBean;
import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.consensus.entry.Batch;
import dev.ordinal.consensus.entry.CompressedBatch;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.consensus.log.Identity;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.consensus.log.Opened;
import dev.ordinal.consensus.log.RocksLog;
import dev.ordinal.journal.FlushPolicy;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.codec.OutcomeCodec;
import dev.ordinal.journal.codec.RecordEncoder;
import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.RocksStateStore;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.validation.Horizon;
import dev.ordinal.server.config.MemoryPlan;
import dev.ordinal.server.memory.ElasticHeap;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A leader without its sockets. It compresses, hashes, syncs, decodes and applies the entries of a
 * {@link WorkloadLog}, and encodes replies and records, while the real threads save and flush.
 *
 * <p>{@link SideBySide} sends it one request a line. The script {@code pair} compiles this file
 * against each commit that it compares, so it may use only what release 0.7.0 has.
 */
public final class Replay {
  /** Begins an answer, which so differs from what the store logs. */
  static final String ANSWER = "> ";

  private static final StateOwner OWNER = new StateOwner(1, 1);
  private static final MemoryPlan MEMORY = new MemoryPlan(2_048);
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** The history that is kept, in order IDs; 0: all. */
  private static final long RETAINED = Long.getLong("retained", 0);

  private final Path dir;
  private final DataInputStream entries;
  private final LogStore log;
  private final Method decode;
  private final Subscription pools;
  private final Map<Stage, Long> nanos = new EnumMap<>(Stage.class);

  /** Where the log can be cut, once the state is durable there. */
  private final Queue<LogPoint> cutPoints = new ArrayDeque<>();

  private Journal journal;
  private EntryHash hash = EntryHash.START;
  private long slot;
  private long operations;
  private long stageBegan;

  /** Keeps the compiler from dropping the encoders. */
  private long encodedBytes;

  private Replay(DataInputStream entries, Path dir) throws ReflectiveOperationException {
    this.dir = dir;
    this.entries = entries;
    Identity identity = Identity.founder(new UUID(1, 1), new UUID(1, 1), 1, List.of(1));
    DataDirectory.format(dir, identity, identity.firstConfiguration(_ -> "localhost:1"));
    log = ((Opened.Clean) RocksLog.open(dir)).log();
    Head initial = Head.initial(OWNER.history(), Horizon.Limits.SMALL);
    RocksStateStore.format(dir.resolve("state"), OWNER.cluster(), initial);
    journal = openJournal();
    pools = journal.feed().resume(0, Selection.under(List.of(Key.of("pool/"))), () -> {});
    // The server's own way from an entry to its commands, which differs between commits.
    decode =
        Class.forName("dev.ordinal.server.replica.JournalApplier")
            .getDeclaredMethod("decode", Payload.class);
    decode.setAccessible(true);
  }

  private Journal openJournal() {
    return Journal.open(
        RocksStateStore.open(dir.resolve("state"), OWNER, MEMORY.state()),
        FlushPolicy.STANDARD,
        failure -> {
          failure.printStackTrace();
          Runtime.getRuntime().halt(1);
        });
  }

  /** The arguments are the file of the log, and a directory that does not exist. */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    ElasticHeap.start(MEMORY.heapMib() << 20);
    try (var file = Files.newInputStream(Path.of(arguments[0]))) {
      Replay replay =
          new Replay(new DataInputStream(new BufferedInputStream(file)), Path.of(arguments[1]));
      BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      for (String line = requests.readLine(); line != null; line = requests.readLine()) {
        System.out.println(ANSWER + replay.answer(line));
      }
      replay.journal.close();
      replay.log.close();
    }
  }

  private String answer(String request) throws IOException, ReflectiveOperationException {
    return switch (request) {
      case "totals" -> totals();
      case "check" -> check();
      default -> runUntil(Long.parseLong(request));
    };
  }

  /** Returns the operations so far, and the bytes that were encoded for clients. */
  private String runUntil(long wanted) throws IOException, ReflectiveOperationException {
    while (operations < wanted) {
      operations += entries.readInt();
      step(Payload.wrap(entries.readNBytes(entries.readInt())));
    }
    return operations + " " + encodedBytes;
  }

  private void step(Payload plain) throws ReflectiveOperationException {
    List<Payload> received = Batch.decode(plain);
    stageBegan = THREADS.getCurrentThreadCpuTime();
    Payload packed = CompressedBatch.ifShorter(Batch.encode(received));
    spent(Stage.PACK);
    LoggedEntry logged = LoggedEntry.after(hash, ++slot, Entry.batch(packed));
    hash = logged.hash();
    spent(Stage.HASH);
    write(logged);
    spent(Stage.LOG);
    List<Command> commands = commands(packed);
    spent(Stage.DECODE);
    List<Outcome> outcomes = journal.apply(slot, Digest.START, commands, plain.length());
    spent(Stage.APPLY);
    answerClients(outcomes);
    spent(Stage.REPLY);
  }

  private void write(LoggedEntry logged) {
    List<LogChange> changes = new ArrayList<>(List.of(new LogChange.Append(logged)));
    if (slot % 256 == 0) {
      cutPoints.add(new LogPoint(slot, hash));
    }
    if (!cutPoints.isEmpty() && cutPoints.element().slot() < journal.durableSlot()) {
      changes.add(new LogChange.RaiseBase(cutPoints.remove()));
    }
    changes.add(new LogChange.SetDecided(slot - 1));
    log.write(slot, changes);
  }

  /** The commands of the entry, and those that a leader adds by itself. */
  private List<Command> commands(Payload packed) throws ReflectiveOperationException {
    List<Command> commands = new ArrayList<>();
    if (slot == 1) {
      commands.add(new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.NEWEST)));
    }
    for (Object command : (List<?>) decode.invoke(null, packed)) {
      commands.add((Command) command);
    }
    long floor = journal.head().order().order() - RETAINED;
    if (RETAINED > 0 && floor > 0 && slot % 64 == 0) {
      commands.add(new Command.Retain(new RetentionChange.MoveFloor(floor)));
    }
    return commands;
  }

  private void answerClients(List<Outcome> outcomes) {
    outcomes.forEach(outcome -> encodedBytes += OutcomeCodec.encode(outcome).length);
    for (FeedEvent event = pools.next(); event != null; event = pools.next()) {
      if (event instanceof FeedEvent.Records(var records)) {
        records.forEach(each -> encodedBytes += RecordEncoder.sent(each, false, true).size());
      }
    }
  }

  private void spent(Stage stage) {
    long now = THREADS.getCurrentThreadCpuTime();
    nanos.merge(stage, now - stageBegan, Long::sum);
    stageBegan = now;
  }

  /** The operations, the allocated bytes, and the nanoseconds of each stage, since the start. */
  private String totals() throws IOException {
    ThreadTimes threads = ThreadTimes.now();
    nanos.put(Stage.SAVE, threads.of(ThreadTimes.Kind.UPKEEP));
    nanos.put(Stage.FLUSH, threads.of(ThreadTimes.Kind.FLUSH));
    nanos.put(Stage.COMPACT, threads.of(ThreadTimes.Kind.COMPACTION));
    nanos.put(Stage.GC, threads.of(ThreadTimes.Kind.GC));
    String stages = nanos.values().stream().map(String::valueOf).collect(Collectors.joining(" "));
    return operations + " " + THREADS.getTotalThreadAllocatedBytes() + " " + stages;
  }

  /** The digest of all records, and a checksum of the past around a restart. */
  private String check() {
    String digest = journal.head().order().digest().toString();
    int before = readPast();
    journal.close();
    journal = openJournal();
    if (readPast() != before) {
      throw new IllegalStateException("a restart has changed the past");
    }
    return "digest %s, past %x".formatted(digest, before);
  }

  /** Scans up to 20,000 keys in the middle of the history, and reads some of them by themselves. */
  private int readPast() {
    long order = (journal.head().retention().floor() + journal.reader().lastOrder() + 1) / 2;
    PageLimit limit = new PageLimit(20_000, Long.MAX_VALUE);
    List<Row> rows = journal.reader().scan(KeyRange.EVERYTHING, order, limit).rows();
    int sum = 0;
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      if (i % 16 == 0 && !row.version().equals(journal.reader().get(row.key(), order))) {
        throw new IllegalStateException("a read and a scan disagree on " + row.key());
      }
      byte[] value = Objects.requireNonNull(row.version().state().asValue()).bytes();
      sum = Objects.hash(sum, row.key(), row.version().order(), Arrays.hashCode(value));
    }
    return sum;
  }
}
