package dev.ordinal.microbench;

import dev.ordinal.journal.Commands;
import dev.ordinal.journal.FlushPolicy;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.RocksStateStore;
import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Measures one journal on RocksDB, without network or consensus: the processor time of all threads
 * for a write, and that of the reading thread for a read. JMH does not fit, because most of the
 * work runs in the background. lab/microbench/README.md explains the options.
 */
public final class JournalCost {
  private static final StateOwner OWNER = new StateOwner(1, 1);
  private static final int SLOT_COMMANDS = 64;
  private static final int LOADED_KEYS = 250;
  private static final int PAGE_ROWS = 500;

  private final int keys = Integer.getInteger("keys", 1_000_000);
  private final int valueBytes = Integer.getInteger("valueBytes", 256);
  private final int writes = Integer.getInteger("writes", 1_000_000);
  private final int reads = Integer.getInteger("reads", 100_000);
  private final boolean churns = Boolean.getBoolean("churn");
  private final SplittableRandom random = new SplittableRandom(1);
  private final byte[] noise = new byte[(1 << 20) + valueBytes];
  private final Journal journal;

  /** Under churn, the keys are these numbers. */
  private long firstKey;

  private long nextKey;
  private long longestSlotNanos;

  private JournalCost(Journal journal) {
    this.journal = journal;
    random.nextBytes(noise);
  }

  /** The only argument is a directory that does not exist. The caller deletes it. */
  public static void main(String[] arguments) throws IOException {
    Path dir = Path.of(arguments[0]);
    RocksStateStore.format(dir, OWNER.cluster(), Head.initial(1, Horizon.Limits.SMALL));
    RocksStateStore store = open(dir);
    try (Journal journal = Journal.open(store, FlushPolicy.STANDARD, JournalCost::halt)) {
      JournalCost cost = new JournalCost(journal);
      cost.load();
      for (int round = Integer.getInteger("rounds", 3); round > 0; round--) {
        cost.measureWrites();
      }
      cost.measureReads();
      print("%d MiB on disk, %s", store.size().fileBytes() >> 20, peakMemory());
    }
    long began = System.nanoTime();
    try (Journal _ = Journal.open(open(dir), FlushPolicy.STANDARD, JournalCost::halt)) {
      print("start: %d ms", (System.nanoTime() - began) / 1_000_000);
    }
  }

  private static RocksStateStore open(Path dir) {
    long bytes = Long.getLong("mib", 240) << 20;
    return RocksStateStore.open(dir, OWNER, StateMemory.of(bytes / 4, bytes - bytes / 4));
  }

  private static void halt(RuntimeException failure) {
    failure.printStackTrace();
    Runtime.getRuntime().halt(1);
  }

  private void load() {
    apply(List.of(new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.NEWEST))), 0);
    long _ = journal.flush();
    while (nextKey < keys) {
      Operation[] puts = new Operation[(int) Math.min(LOADED_KEYS, keys - nextKey)];
      Arrays.setAll(puts, _ -> put(nextKey++));
      apply(List.of(Commands.submit(puts)), puts.length);
    }
    long _ = journal.flush();
  }

  private void measureWrites() throws IOException {
    ThreadTimes before = ThreadTimes.now();
    longestSlotNanos = 0;
    for (int done = 0; done < writes; done += SLOT_COMMANDS) {
      writeSlot();
    }
    ThreadTimes after = ThreadTimes.now();
    List<String> parts = new ArrayList<>();
    double total = 0;
    for (ThreadTimes.Kind kind : ThreadTimes.Kind.values()) {
      double micros = after.since(before, kind) / 1e3 / writes;
      total += micros;
      parts.add(
          String.format(Locale.ROOT, "%s %.1f", kind.name().toLowerCase(Locale.ROOT), micros));
    }
    print(
        "write: %.1f us (%s); longest slot %d ms; floor %d",
        total,
        String.join(", ", parts),
        longestSlotNanos / 1_000_000,
        journal.head().retention().floor());
  }

  private void writeSlot() {
    List<Command> commands = new ArrayList<>();
    for (int i = 0; i < SLOT_COMMANDS; i++) {
      commands.add(Commands.submit(churns ? createOrDelete(i) : put(someKey())));
    }
    // A leader looks at the floor a few times a second.
    if (journal.head().slot().slot() % 256 == 0) {
      journal
          .wantedFloor()
          .ifPresent(
              floor -> commands.add(new Command.Retain(new RetentionChange.MoveFloor(floor))));
    }
    apply(commands, SLOT_COMMANDS);
  }

  private Operation createOrDelete(int number) {
    return number % 2 == 0 ? put(nextKey++) : new Operation.Delete(key(firstKey++), true);
  }

  private void apply(List<Command> commands, int puts) {
    long slot = journal.head().slot().slot() + 1;
    long began = System.nanoTime();
    journal.apply(slot, Commands.entryHash(slot), commands, puts * (valueBytes + 64L));
    longestSlotNanos = Math.max(longestSlotNanos, System.nanoTime() - began);
  }

  private void measureReads() {
    PageLimit page = new PageLimit(PAGE_ROWS, Long.MAX_VALUE);
    Supplier<KeyRange> anywhere = () -> new KeyRange(key(someKey()), null);
    KeyRange same = anywhere.get();
    measureRead("get", () -> journal.reader().get(key(someKey()), last()) == null ? 0 : 1);
    measureRead("page", () -> journal.reader().scan(anywhere.get(), last(), page).rows().size());
    measureRead("same page", () -> journal.reader().scan(same, last(), page).rows().size());
    measureRead(
        "keys",
        () -> journal.reader().scanKeys(anywhere.get(), last(), PAGE_ROWS).entries().size());
  }

  /** Writes go on meanwhile, one for every 8 rows. The first half of the rows is a warm-up. */
  private void measureRead(String name, IntSupplier read) {
    long nanos = 0;
    for (int half = 0; half < 2; half++) {
      nanos = 0;
      for (int rows = 0; rows < reads; ) {
        writeSlot();
        long began = threadNanos();
        for (int until = rows + PAGE_ROWS; rows < until; ) {
          rows += read.getAsInt();
        }
        nanos += threadNanos() - began;
      }
    }
    print("%s: %.1f us a row", name, nanos / 1e3 / reads);
  }

  private static long threadNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private long last() {
    return journal.reader().lastOrder();
  }

  private long someKey() {
    return random.nextLong(firstKey, nextKey);
  }

  private Operation put(long number) {
    int from = random.nextInt(noise.length - valueBytes);
    Value value = Value.wrap(Arrays.copyOfRange(noise, from, from + valueBytes));
    return new Operation.Put(key(number), value, true);
  }

  /**
   * A key of 24 bytes. Under churn the numbers are scrambled, so that new keys are not adjacent.
   */
  private Key key(long number) {
    byte[] key = "bench/000000000000000000".getBytes(StandardCharsets.US_ASCII);
    long rest = churns ? number * 0x9E3779B1L & 0xFFFFFFFFL : number;
    for (int at = key.length - 1; rest > 0; at--) {
      key[at] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    return Key.wrap(key);
  }

  private static String peakMemory() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/status")).stream()
        .filter(line -> line.startsWith("VmHWM"))
        .map(line -> (Long.parseLong(line.replaceAll("\\D", "")) >> 10) + " MiB resident at most")
        .findFirst()
        .orElseThrow();
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private static void print(String format, Object... figures) {
    System.out.println(String.format(Locale.ROOT, format, figures));
  }
}
