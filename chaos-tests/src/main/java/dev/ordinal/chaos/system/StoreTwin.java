package dev.ordinal.chaos.system;

import dev.ordinal.chaos.cluster.DiskWrite;
import dev.ordinal.chaos.history.HolderListing;
import dev.ordinal.chaos.history.PoolJudge;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.consensus.entry.Batch;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.MemoryDatabase;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.RowStateStore;
import dev.ordinal.journal.store.ScanPage;
import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.world.Application;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The journal on one disk: the real one, over a simulated database, without threads. */
final class StoreTwin implements Application.State {
  /** What another replica can take over. */
  private record Copy(SimulatedDatabase database) implements Application.Snapshot {}

  private static final int COLLECTED_MAX = 8;

  /** Where a process can die: before a step of which {@code spared} were taken. */
  private record KillPoint(DiskWrite step, int spared, RareEvent event) {}

  private static final List<KillPoint> KILL_POINTS =
      List.of(
          new KillPoint(DiskWrite.STATE_SUPERSEDED, 0, RareEvent.KILLED_AFTER_A_SAVE),
          new KillPoint(DiskWrite.STATE_SUPERSEDED, 1, RareEvent.KILLED_BETWEEN_PIECES),
          new KillPoint(DiskWrite.STATE_NEWEST, 0, RareEvent.KILLED_IN_A_CHECKPOINT),
          new KillPoint(DiskWrite.STATE_FLUSH, 0, RareEvent.KILLED_BEFORE_A_FLUSH),
          new KillPoint(DiskWrite.STATE_VALUES, 0, RareEvent.KILLED_WHILE_MOVING),
          new KillPoint(DiskWrite.STATE_VALUES, 1, RareEvent.KILLED_WHILE_MOVING),
          new KillPoint(DiskWrite.STATE_COLLECT, 0, RareEvent.KILLED_WHILE_COLLECTING),
          new KillPoint(DiskWrite.STATE_COLLECT, 1, RareEvent.KILLED_WHILE_COLLECTING));

  private static final long PAGE_BYTES = 1 << 20;
  private static final int SLOTS_A_LISTING = 8;
  private static final int ROWS_OF_POOLS_MAX = 1_000;

  private final Chance chance;
  private final Recorder recorder;

  /** What became of commands that were proposed here, until their clients are told. */
  private final Map<Long, Outcome> outcomes;

  private final Head initial;
  private SimulatedDatabase database;
  private StateStore store;
  private Journal journal;
  private int life;
  private long appliedThrough;

  StoreTwin(Head initial, Chance chance, Recorder recorder, Map<Long, Outcome> outcomes) {
    this.chance = chance;
    this.recorder = recorder;
    this.outcomes = outcomes;
    this.initial = initial;
    this.database = formatted();
    this.store = open();
    this.journal = Journal.openWithoutThreads(store);
  }

  private SimulatedDatabase formatted() {
    SimulatedDatabase empty = new SimulatedDatabase(new MemoryDatabase());
    RowStateStore.format(empty, 1, initial);
    return empty;
  }

  /** With little memory, so that short runs reach what a real replica reaches after gigabytes. */
  private StateStore open() {
    StateMemory memory =
        new StateMemory(
            2 << 20,
            1 << 20,
            chance.pick(0, 4 << 10, 64 << 10),
            chance.pick(0, 2 << 10),
            chance.pick(1 << 9, 4 << 10, 1 << 20));
    return new RowStateStore(database, memory);
  }

  Journal journal() {
    return journal;
  }

  /** Which life of its process this is: what was begun in another one is over. */
  int life() {
    return life;
  }

  long lastOrder() {
    return journal.reader().lastOrder();
  }

  @Override
  public long apply(LoggedEntry logged, List<Long> tickets) {
    if (logged.slot() <= appliedThrough) {
      recorder.saw(RareEvent.REPLAYED);
    }
    appliedThrough = Math.max(appliedThrough, logged.slot());
    long before = lastOrder();
    Digest hash = Digest.wrap(logged.hash().toByteArray());
    List<Outcome> applied = journal.apply(logged.slot(), hash, commands(logged.entry()), 0);
    for (int i = 0; i < tickets.size(); i++) {
      outcomes.put(tickets.get(i), applied.get(i));
    }
    if (applied.stream()
        .anyMatch(each -> each instanceof Outcome.Committed(long order, _) && order <= before)) {
      recorder.saw(RareEvent.REPEAT_ANSWERED);
    }
    recorder.applied(store.recordsAfter(before, Integer.MAX_VALUE));
    if (chance.oneIn(3)) {
      collect();
      boolean _ = store.loadIndex();
    }
    if (logged.slot() % SLOTS_A_LISTING == 0) {
      checkHolders();
    }
    return journal.head().slot().digest().hashCode();
  }

  /** Compares the index of holders with the rows, wherever checkpoints and crashes have left it. */
  private void checkHolders() {
    if (journal.head().settings().rules().lacksHolderIndex()) {
      return;
    }
    KeyRange keys = Terms.range(PoolJudge.KEYS);
    PageLimit all = new PageLimit(ROWS_OF_POOLS_MAX, PAGE_BYTES);
    List<SeenRow> rows = Terms.rows(journal.reader().scan(keys, lastOrder(), all).rows());
    for (String pool : HolderListing.poolsIn(rows)) {
      ScanPage page = journal.reader().holders(Terms.key(pool), keys, all).page();
      HolderListing listing = new HolderListing(pool, Terms.rows(page.rows()));
      if (!listing.listed().equals(listing.holdersIn(rows))) {
        throw new Violation(
            "a pool lists exactly its holders", "%s, but the rows are %s".formatted(listing, rows));
      }
    }
  }

  private List<Command> commands(Entry entry) {
    return switch (entry.kind()) {
      case BARRIER -> List.of(new Command.Barrier());
      case STOP_SIGN -> {
        recorder.saw(RareEvent.MEMBERS_CHANGED);
        yield List.of();
      }
      case BATCH -> Batch.decode(entry.payload(), CommandCodec::decode);
    };
  }

  /** Saves, and collects a part; subscribers are waited for most of the time. */
  private void collect() {
    store.save();
    Head head = journal.head();
    long overdue = chance.oneIn(8) ? head.retention().floor() : 0;
    long pin = journal.feed().lowestPin();
    long through = head.retention().dispensable(head.horizon().order(), pin, overdue);
    boolean _ =
        store.collect(
            Math.min(through, store.collectedThrough() + chance.between(1, COLLECTED_MAX)));
  }

  @Override
  public void flush() {
    long _ = journal.flush();
  }

  /** Most crashes come during a flush, which has many steps. */
  @Override
  public long crash(long flushedSlot) {
    if (!chance.oneIn(3)) {
      KillPoint point = chance.pick(KILL_POINTS);
      database.killBefore(point.step(), point.spared());
      try {
        if (point.step() == DiskWrite.STATE_VALUES) {
          collect();
        }
        flush();
      } catch (SimulatedDatabase.Killed _) {
        recorder.saw(point.event());
      }
    }
    int writes = database.unflushedWrites();
    reopen(database.afterCrash(chance.oneIn(2) ? writes : chance.between(0, writes)));
    return journal.head().slot().slot();
  }

  @Override
  public Application.Snapshot checkpoint() {
    flush();
    return new Copy(database.afterCrash(0));
  }

  @Override
  public void install(Application.Snapshot snapshot) {
    if (!(snapshot instanceof Copy(SimulatedDatabase other))) {
      throw new IllegalArgumentException("a snapshot of something else: " + snapshot);
    }
    recorder.saw(RareEvent.INSTALLED);
    reopen(other.afterCrash(0));
  }

  @Override
  public void lose() {
    reopen(formatted());
  }

  private void reopen(SimulatedDatabase found) {
    life++;
    database = found;
    store = open();
    journal = Journal.openWithoutThreads(store);
  }

  /** What there is of {@code reading}, ascending by key, read a page at a time. */
  List<SeenRow> read(Reading reading) {
    NavigableMap<String, SeenRow> rows = new TreeMap<>();
    for (Range range : reading.ranges()) {
      for (SeenRow row : range.isOneKey() ? get(range, reading) : scan(range, reading)) {
        rows.put(row.key(), row);
      }
    }
    return new ArrayList<>(rows.values());
  }

  private List<SeenRow> get(Range range, Reading reading) {
    List<Key> keys = List.of(Terms.range(range).start());
    return Terms.rows(journal.reader().read(keys, reading.order(), page()).rows());
  }

  private List<SeenRow> scan(Range range, Reading reading) {
    List<SeenRow> rows = new ArrayList<>();
    KeyRange wanted = Terms.range(range);
    @Nullable Key from = wanted.start();
    while (from != null) {
      KeyRange rest = new KeyRange(from, wanted.end());
      ScanPage page = journal.reader().scan(rest, reading.order(), page());
      rows.addAll(Terms.rows(page.rows()));
      from = page.resumeAt();
    }
    return rows;
  }

  private PageLimit page() {
    return new PageLimit(chance.between(1, 8), PAGE_BYTES);
  }
}
