package dev.ordinal.journal.store;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Expiry;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.state.Changes;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.state.SessionHeader;
import dev.ordinal.journal.state.SessionImage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The reference model of {@link StateStore}, on sorted maps. It also simulates crashes, see {@link
 * #crash}.
 */
public final class MemoryStateStore implements StateStore {
  /** What a crash cannot take away. */
  private final MemoryTables durable;

  /** Done since, in order; a crash keeps a prefix of it. */
  private final Deque<Consumer<MemoryTables>> unflushed = new ArrayDeque<>();

  private MemoryTables tables;

  /** Before the last crash. */
  private long removedBefore;

  private long recordsAsked;

  public MemoryStateStore(Head initial) {
    this(new MemoryTables(initial));
  }

  private MemoryStateStore(MemoryTables durable) {
    this.durable = durable;
    this.tables = durable.copy();
    this.removedBefore = durable.removed;
  }

  /** How many records {@link #recordsAfter} was asked for, in all. */
  public synchronized long recordsAsked() {
    return recordsAsked;
  }

  /** How many writes a crash could take away. */
  public synchronized int unflushedWrites() {
    return unflushed.size();
  }

  /**
   * Goes back to what a crash leaves if it spares the first {@code spared} of the unflushed writes.
   */
  public synchronized void crash(int spared) {
    if (spared < 0 || spared > unflushed.size()) {
      throw new IllegalArgumentException(
          "a crash can spare 0 to %d writes, not %d".formatted(unflushed.size(), spared));
    }
    for (int i = 0; i < spared; i++) {
      unflushed.removeFirst().accept(durable);
    }
    unflushed.clear();
    tables = durable.copy();
    removedBefore = tables.removed;
  }

  /** Another store, which holds what is durable in this one. */
  public synchronized MemoryStateStore checkpoint() {
    return new MemoryStateStore(durable.copy());
  }

  @Override
  public synchronized void write(Changes changes) {
    tables.apply(changes);
    unflushed.addLast(made -> made.apply(changes));
  }

  @Override
  public synchronized long flush() {
    unflushed.forEach(step -> step.accept(durable));
    unflushed.clear();
    return durable.head.slot().slot();
  }

  @Override
  public synchronized Head head() {
    return tables.head;
  }

  @Override
  public synchronized @Nullable Version get(Key key, long order) {
    NavigableMap<Long, Version> history = tables.versions.get(key);
    Map.Entry<Long, Version> last = history == null ? null : history.floorEntry(order);
    return last != null && last.getValue().state().exists() ? last.getValue() : null;
  }

  @Override
  public synchronized ScanPage scan(KeyRange range, long order, PageLimit limit) {
    NavigableMap<Key, NavigableMap<Long, Version>> selected =
        range.end() == null
            ? tables.versions.tailMap(range.start(), true)
            : tables.versions.subMap(range.start(), true, range.end(), false);
    List<Row> rows = new ArrayList<>();
    long bytes = 0;
    for (Key key : selected.keySet()) {
      Version version = get(key, order);
      if (version != null) {
        rows.add(new Row(key, version));
        bytes += key.length() + PageLimit.bytesOf(version.state());
        if (rows.size() == limit.rowsMax() || bytes >= limit.bytesMax()) {
          return new ScanPage(rows, key.successor());
        }
      }
    }
    return new ScanPage(rows, null);
  }

  @Override
  public KeyPage scanKeys(KeyRange range, long order, int rowsMax) {
    ScanPage page = scan(range, order, new PageLimit(rowsMax, Long.MAX_VALUE));
    return new KeyPage(
        page.rows().stream()
            .map(row -> new KeyPage.Entry(row.key(), VersionHeader.of(row.version())))
            .toList(),
        page.resumeAt());
  }

  /** From the rows themselves, and not from the changes of the index. */
  @Override
  public List<Expiry> expiries(Expiry from, int max) {
    return scanKeys(KeyRange.EVERYTHING, Long.MAX_VALUE, Integer.MAX_VALUE).entries().stream()
        .filter(row -> Expiry.isDeadline(row.header().lease()))
        .map(row -> new Expiry(Expiry.deadlineIn(row.header().lease()), row.key()))
        .filter(each -> each.compareTo(from) >= 0)
        .sorted()
        .limit(max)
        .toList();
  }

  @Override
  public long count(KeyRange range, long order) {
    return scanKeys(range, order, Integer.MAX_VALUE).entries().size();
  }

  @Override
  public @Nullable Version latest(Key key) {
    return get(key, Long.MAX_VALUE);
  }

  @Override
  public synchronized List<Key> existingIn(KeyRange range, int max) {
    PageLimit limit = new PageLimit(max, Long.MAX_VALUE);
    return scan(range, Long.MAX_VALUE, limit).rows().stream().map(Row::key).toList();
  }

  @Override
  public synchronized List<Key> holders(Key pool, KeyRange rows, int max) {
    return holdersAt(pool, rows, Long.MAX_VALUE).stream().limit(max).map(Row::key).toList();
  }

  @Override
  public synchronized HolderPage holderPage(Key pool, KeyRange rows, PageLimit limit) {
    long order = head().order().order();
    List<Row> page = new ArrayList<>();
    long bytes = 0;
    for (Row row : holdersAt(pool, rows, order)) {
      page.add(row);
      bytes += row.key().length() + PageLimit.bytesOf(row.version().state());
      if (page.size() == limit.rowsMax() || bytes >= limit.bytesMax()) {
        return new HolderPage(order, new ScanPage(page, row.key().successor()));
      }
    }
    return new HolderPage(order, new ScanPage(page, null));
  }

  synchronized List<Row> holdersAt(Key pool, KeyRange rows, long order) {
    return scan(rows, order, new PageLimit(Integer.MAX_VALUE, Long.MAX_VALUE)).rows().stream()
        .filter(row ->
            row.version().state().allocations().stream().anyMatch(each -> each.pool().equals(pool)))
        .toList();
  }

  @Override
  public synchronized @Nullable Outcome recordedOutcome(long session, long sequence) {
    NavigableMap<Long, Outcome> recorded = tables.outcomes.get(session);
    return recorded == null ? null : recorded.get(sequence);
  }

  @Override
  public synchronized List<SessionImage> sessions() {
    List<SessionImage> images = new ArrayList<>();
    for (SessionHeader header : tables.headers.values()) {
      NavigableMap<Long, Outcome> recorded =
          tables.outcomes.getOrDefault(header.id(), new TreeMap<>());
      images.add(new SessionImage(header, List.copyOf(recorded.keySet())));
    }
    return images;
  }

  @Override
  public synchronized @Nullable SessionHeader session(long session) {
    return tables.headers.get(session);
  }

  @Override
  public synchronized @Nullable LeaseImage lease(long lease, List<KeyRange> ranges) {
    LeaseHeader header = tables.leases.get(lease);
    if (header == null) {
      return null;
    }
    LeaseImage whole = image(header);
    NavigableMap<Key, Long> claims = new TreeMap<>(whole.claims());
    Predicate<Key> asked = key -> ranges.stream().anyMatch(range -> range.contains(key));
    claims.keySet().removeIf(asked.negate());
    return new LeaseImage(header, whole.keys().stream().filter(asked).toList(), claims);
  }

  @Override
  public synchronized List<LeaseImage> leases() {
    return tables.leases.values().stream().map(this::image).toList();
  }

  private LeaseImage image(LeaseHeader header) {
    var claims = new TreeMap<>(tables.attached.getOrDefault(header.id(), new TreeMap<>()));
    List<Key> keys = new ArrayList<>(claims.keySet());
    claims.values().removeIf(amount -> amount == 0);
    keys.removeIf(claims::containsKey);
    return new LeaseImage(header, keys, claims);
  }

  @Override
  public synchronized List<JournalRecord> recordsAfter(long afterOrder, int countMax) {
    recordsAsked += countMax;
    if (afterOrder < tables.collectedThrough) {
      throw new NotRetained(
          afterOrder, tables.head.retention().floor(), tables.head.order().order());
    }
    return tables.records.tailMap(afterOrder, false).values().stream().limit(countMax).toList();
  }

  @Override
  public synchronized long collectedThrough() {
    return tables.collectedThrough;
  }

  @Override
  public synchronized boolean collect(long through) {
    if (!tables.collect(through)) {
      return false;
    }
    unflushed.addLast(made -> made.collect(through));
    return true;
  }

  @Override
  public synchronized CollectionFigures collection() {
    return new CollectionFigures(tables.collectedThrough, tables.removed - removedBefore, 0);
  }

  @Override
  public void close() {}
}
