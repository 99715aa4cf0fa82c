package dev.ordinal.placer.fit;

import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.placer.request.Ask;
import dev.ordinal.placer.request.Needs;
import dev.ordinal.placer.request.Template;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The placer's copy of the pools and names that calls have asked for, at one order ID. Records are
 * observed as they come, and take effect together when the copy is settled between two rounds.
 */
public final class Pools {
  static final int INDEX_BYTES = 768;
  private static final int STOCK_BYTES = 560;

  final SplittableRandom random;

  private final SnapshotReader rows;
  private final Scopes scopes = new Scopes();
  private final Map<Key, Stock> stocks = new HashMap<>();

  /** Those that are pools with a capacity. */
  private final NavigableMap<Key, Stock> inOrder = new TreeMap<>();

  private final Map<List<Key>, Fleet> fleets = new LinkedHashMap<>();
  private final List<Stock> unsettled = new ArrayList<>();
  private long order;
  private long settledAt;
  private long now;
  private long countedBytes;

  /** Changes whenever the machines that depend on a pool may have. */
  private long layout;

  /** Pools that were relieved after this order ID are withheld. */
  private long withheldAfter = Long.MAX_VALUE;

  /** {@code order}: the records after it will be observed. */
  public Pools(SnapshotReader rows, long order, SplittableRandom random) {
    this.rows = rows;
    this.order = order;
    this.random = random;
  }

  /** The last order ID that was observed. */
  public long order() {
    return order;
  }

  /** Any row at that order ID. It may read the disk. */
  public @Nullable Version read(Key key) {
    return rows.get(key, order);
  }

  /** Takes the next record. */
  public void observe(JournalRecord record) {
    order = record.order();
    for (Effect effect : record.effects()) {
      Stock stock = stocks.get(effect.key());
      if (stock == null && effect.state() instanceof KeyState.Pool && scopes.covers(effect.key())) {
        stock = obtain(effect.key());
      }
      if (stock != null) {
        observe(stock, effect.state());
      }
    }
  }

  private void observe(Stock stock, KeyState state) {
    long ended = stock.observe(state);
    if (stock.countEnds(ended, now)) {
      for (Fleet fleet : fleets.values()) {
        fleet.noteTurnover(stock.key);
      }
    }
    stock.isWithheld |= ended > 0 && order > withheldAfter;
    unsettle(stock);
  }

  /** Reads {@code key} again, and follows it even if it is not a pool. Any row takes a name. */
  public void reload(Key key) {
    Version version = read(key);
    if (version != null) {
      load(key, version);
    }
  }

  /** Whether {@code key} has a newer row than the last plan could see. */
  public boolean hasChangedSinceSettled(Key key) {
    Version version = read(key);
    return version != null && version.order() > settledAt;
  }

  private void load(Key key, Version version) {
    Stock stock = obtain(key);
    stock.isWithheld |= !stock.exists() && version.order() > withheldAfter;
    observe(stock, version.state());
  }

  /** Follows all that these tasks may take. Returns whether it is loaded and settled. */
  public boolean require(List<Key> prefixes, List<Needs> tasks) {
    boolean isLoaded = true;
    for (Key prefix : prefixes) {
      isLoaded &= scopes.require(prefix);
    }
    for (Needs needs : tasks.size() == 1 ? tasks : new LinkedHashSet<>(tasks)) {
      for (Ask<Template> ask : needs.local()) {
        for (Key root : roots(ask, prefixes)) {
          isLoaded &= scopes.require(root);
        }
      }
      for (Ask<Key> ask : needs.shared()) {
        ask.candidates().stream().filter(scopes::requireKey).forEach(this::reload);
      }
    }
    fleet(prefixes).isUsed = true;
    return isLoaded;
  }

  private static List<Key> roots(Ask<Template> ask, List<Key> prefixes) {
    return ask.candidates().stream()
        .flatMap(each -> each.roots(prefixes).stream())
        .distinct()
        .toList();
  }

  public boolean isLoading() {
    return scopes.isLoading();
  }

  /** Loads about a page of the prefixes that are loading. */
  public void loadPage() {
    for (Row row : scopes.loadPage(rows, order)) {
      if (row.version().state() instanceof KeyState.Pool) {
        load(row.key(), row.version());
      }
    }
  }

  public Fleet fleet(List<Key> prefixes) {
    Fleet fleet = fleets.get(prefixes);
    if (fleet == null) {
      fleet = new Fleet(this, prefixes);
      fleets.put(prefixes, fleet);
      for (Key prefix : prefixes) {
        for (Stock stock : under(prefix)) {
          fleet.reshape(stock);
        }
      }
    }
    return fleet;
  }

  /** Replaces the plans of the last round with what was observed. */
  public Gains settle(long nowMillis) {
    now = nowMillis;
    settledAt = order;
    Gains gains = new Gains();
    for (int i = 0; i < unsettled.size(); i++) {
      settle(unsettled.get(i), gains);
    }
    unsettled.clear();
    return gains;
  }

  private void settle(Stock stock, Gains gains) {
    Stock.Change change = stock.settle();
    if (change == Stock.Change.SHAPE) {
      inOrder.compute(stock.key, (_, _) -> stock.isPool() ? stock : null);
      fleets.values().forEach(fleet -> fleet.reshape(stock));
      gains.hasNewShape = true;
    }
    if (change != Stock.Change.NONE) {
      touch(stock);
    }
    if (change != Stock.Change.NONE && change != Stock.Change.USE) {
      gains.keys.add(stock.key);
      gains.machines.addAll(stock.machines);
      gains.hasRelease |= change == Stock.Change.RELEASE;
    }
    if (!stock.exists()) {
      stocks.remove(stock.key, stock);
    }
  }

  /** Keeps plans off the pools that are relieved after {@code order}, or were. */
  public void withholdAfter(long order) {
    withheldAfter = order;
  }

  /** Ends {@link #withholdAfter}. */
  public void withholdNothing() {
    withheldAfter = Long.MAX_VALUE;
    for (Stock stock : stocks.values()) {
      if (stock.isWithheld) {
        stock.isWithheld = false;
        touch(stock);
      }
    }
  }

  /** Counts an allocation or a reservation until the pools are settled. */
  public void plan(Pick pick, boolean reserves) {
    Stock stock = obtain(pick.key());
    stock.plan(pick.size(), reserves);
    unsettle(stock);
    touch(stock);
  }

  /** By which shares of its capacity the reservation of a pool exceeds what is free. */
  public double shortfall(Key pool) {
    Stock stock = stocks.get(pool);
    return stock == null ? 0 : stock.shortfall();
  }

  /** Whether, since {@code time}, as many tasks have ended in a pool as it ran. */
  public boolean hasTurnedOverSince(Key pool, long time) {
    Stock stock = stocks.get(pool);
    return stock != null && stock.hasTurnedOverSince(time);
  }

  /** Whether {@code ask} could be met if no reservation were in the way. */
  public boolean mightMeet(Ask<Key> ask) {
    Trial trial = new Trial(this, Sight.of(View.UNRESERVED));
    boolean isMet = trial.takeShared(ask, false);
    trial.undoTo(0);
    return isMet;
  }

  /** Whether a name is free for a call with this sight. */
  public boolean isNameFree(Key name, Sight sight) {
    Stock stock = stocks.get(name);
    return stock == null || stock.isNameFree(sight);
  }

  @Nullable Stock find(Key key) {
    return stocks.get(key);
  }

  Stock obtain(Key key) {
    Stock stock = stocks.get(key);
    if (stock == null) {
      stock = new Stock(key);
      stocks.put(key, stock);
      unsettle(stock);
    }
    return stock;
  }

  private void unsettle(Stock stock) {
    if (!stock.isUnsettled) {
      stock.isUnsettled = true;
      unsettled.add(stock);
    }
  }

  /** The different pools that {@code candidates} stand for on {@code machine}. */
  List<Stock> devices(List<Template> candidates, Machine machine) {
    Collection<Stock> found = candidates.size() == 1 ? new ArrayList<>() : new LinkedHashSet<>();
    for (Template candidate : candidates) {
      Key key = candidate.on(machine);
      Stock stock = key == null ? null : stocks.get(key);
      if (key != null && candidate.isPrefix()) {
        under(key).forEach(found::add);
      } else if (stock != null) {
        found.add(stock);
      }
    }
    return new ArrayList<>(found);
  }

  private Collection<Stock> under(Key prefix) {
    Key end = KeyRange.under(prefix).end();
    return (end == null ? inOrder.tailMap(prefix) : inOrder.subMap(prefix, end)).values();
  }

  /** Tells the indexes that {@code stock} has changed. */
  void touch(Stock stock) {
    if (stock.layout != layout) {
      Set<Machine> found = new LinkedHashSet<>();
      fleets.values().forEach(fleet -> fleet.addDependents(stock.key, found));
      stock.machines = List.copyOf(found);
      stock.layout = layout;
    }
    for (int i = 0; i < stock.machines.size(); i++) {
      stock.machines.get(i).touch();
    }
  }

  void changeLayout() {
    layout++;
  }

  void count(long bytes) {
    countedBytes += bytes;
  }

  /** The estimated heap size. */
  public long bytes() {
    long bytes = countedBytes + scopes.bytes() + (long) STOCK_BYTES * stocks.size();
    for (Fleet fleet : fleets.values()) {
      bytes += fleet.bytes();
    }
    return bytes;
  }

  /** Drops all that was not required or searched since the last sweep. It must be settled. */
  public void sweep() {
    fleets.values().stream().filter(fleet -> !fleet.isUsed).forEach(Fleet::discard);
    fleets.values().removeIf(fleet -> !fleet.isUsed);
    for (Fleet fleet : fleets.values()) {
      fleet.isUsed = false;
      fleet.sweep().forEach(scopes::require);
    }
    changeLayout();
    if (scopes.sweep()) {
      stocks.keySet().removeIf(key -> !scopes.covers(key));
      inOrder.keySet().removeIf(key -> !stocks.containsKey(key));
    }
    stocks.values().forEach(stock -> stock.machines = List.of());
  }
}
