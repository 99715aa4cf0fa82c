package dev.ordinal.placer.fit;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.request.Ask;
import dev.ordinal.placer.request.Needs;
import dev.ordinal.placer.request.Size;
import dev.ordinal.placer.request.Strategy;
import dev.ordinal.placer.request.Template;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** What a search has taken so far. It chooses among the candidates of one demand, and can undo. */
final class Trial {
  private final Pools pools;
  private final Sight sight;
  private final List<Stock> stocks = new ArrayList<>(4);
  private final List<Pick> picks = new ArrayList<>(4);

  /** The indexes know of this many picks. */
  private int shown;

  Trial(Pools pools, Sight sight) {
    this.pools = pools;
    this.sight = sight;
  }

  /** A point to which it can be undone. */
  int mark() {
    return picks.size();
  }

  List<Pick> picksSince(int mark) {
    return List.copyOf(picks.subList(mark, picks.size()));
  }

  void undoTo(int mark) {
    while (picks.size() > mark) {
      Stock stock = stocks.removeLast();
      stock.tryTaking(picks.removeLast().size(), -1);
      if (picks.size() < shown) {
        pools.touch(stock);
      }
    }
    shown = Math.min(shown, mark);
  }

  /** Tells the indexes of all picks. It must precede each search of an index. */
  void show() {
    for (; shown < picks.size(); shown++) {
      pools.touch(stocks.get(shown));
    }
  }

  /** Takes the first candidates that suffice, as the store would. It may have taken some anyway. */
  boolean takeShared(Ask<Key> ask, boolean isInGang) {
    if (ask.isName()) {
      return takeNames(ask.count(), ask.candidates().size(), ask.candidates()::get);
    }
    List<Stock> found = new ArrayList<>(ask.candidates().size());
    for (Key key : ask.candidates()) {
      Stock stock = pools.find(key);
      if (stock != null) {
        found.add(stock);
      }
    }
    if (!sight.isOfPresent()) {
      found.sort(nearestFirst());
    }
    return takePools(ask, found, isInGang);
  }

  /**
   * Takes a task's size of {@code machine}, and its local demands. It may have taken some anyway.
   *
   * @param isInGang whether further tasks may need several of the same devices
   */
  boolean takeLocal(Needs needs, Machine machine, boolean isInGang) {
    if (!machine.stock.offers(needs.size(), sight)) {
      return false;
    }
    take(machine.stock, needs.size(), false);
    for (Ask<Template> ask : needs.local()) {
      boolean spreads = needs.strategy().kind() == Strategy.Kind.SPREAD;
      boolean isMet =
          ask.isName()
              ? takeNames(
                  ask.count(), ask.candidates().size(), i -> ask.candidates().get(i).on(machine))
              : takePools(ask, devicesInOrder(ask, machine, spreads), isInGang);
      if (!isMet) {
        return false;
      }
    }
    return true;
  }

  /** The fullest come first, so that tasks that share devices leave whole ones free. */
  private List<Stock> devicesInOrder(Ask<Template> ask, Machine machine, boolean spreads) {
    List<Stock> devices = pools.devices(ask.candidates(), machine);
    if (!sight.isOfPresent()) {
      devices.sort(nearestFirst());
    } else {
      Comparator<Stock> fullestFirst = Comparator.comparingDouble(Stock::freeShare);
      devices.sort(
          Comparator.<Stock, Boolean>comparing(
                  stock -> !stock.offers(ask.size(), Sight.of(View.FREE)))
              .thenComparing(spreads ? fullestFirst.reversed() : fullestFirst));
    }
    return devices;
  }

  /** For a reservation: those that it has stay, and otherwise the emptiest are soonest free. */
  private Comparator<Stock> nearestFirst() {
    return sight.view() == View.EMPTY
        ? Comparator.comparingInt(Stock::tries)
        : Comparator.comparingDouble(
            stock -> sight.keeps().test(stock.key) ? Double.NEGATIVE_INFINITY : -stock.freeShare());
  }

  private boolean takePools(Ask<?> ask, List<Stock> candidates, boolean isInGang) {
    if (isInGang && ask.count() > 1) {
      // The next task needs as many different pools again, so none may run out early.
      candidates.sort(Comparator.comparingLong(stock -> -stock.timesOffered(ask.size(), sight)));
    }
    int left = ask.count();
    for (int i = 0; left > 0 && i < candidates.size(); i++) {
      if (candidates.get(i).offers(ask.size(), sight)) {
        take(candidates.get(i), ask.size(), false);
        left--;
      }
    }
    return left == 0;
  }

  /** Those that are free come first. Only a reservation goes on to those that it must wait for. */
  private boolean takeNames(int count, int candidates, IntFunction<@Nullable Key> names) {
    int left = count;
    for (int pass = 0; left > 0 && pass < (sight.isOfPresent() ? 1 : 2); pass++) {
      for (int i = 0; left > 0 && i < candidates; i++) {
        Key name = names.apply(i);
        Stock stock = name == null ? null : pools.find(name);
        if (name != null && (stock == null || isOffered(stock, pass))) {
          take(pools.obtain(name), Size.NONE, true);
          left--;
        }
      }
    }
    return left == 0;
  }

  private boolean isOffered(Stock name, int pass) {
    return name.offersName(sight)
        && (pass == 0 ? name.isNameFree(sight) : !sight.isClaimed().test(name.key));
  }

  private void take(Stock stock, Size size, boolean isName) {
    stock.tryTaking(size, 1);
    stocks.add(stock);
    picks.add(new Pick(stock.key, size, isName));
  }
}
