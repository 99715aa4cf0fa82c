package dev.ordinal.placer.fit;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.request.Affinity;
import dev.ordinal.placer.request.Ask;
import dev.ordinal.placer.request.Needs;
import dev.ordinal.placer.request.Task;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The searches for one gang. Each leaves the pools as it found them. */
public final class Fitting {
  private static final int EMPTIEST_MAX = 256;

  private final Pools pools;
  private final Gang gang;

  /** All that {@code gang} may take must be {@linkplain Pools#require required}. */
  public Fitting(Pools pools, Gang gang) {
    this.pools = pools;
    this.gang = gang;
  }

  /**
   * Searches.
   *
   * @param wanted the shared demands to meet
   * @param where null: it needs no machines
   */
  public Fit find(Sight sight, Predicate<Ask<Key>> wanted, @Nullable Where where) {
    Trial trial = new Trial(pools, sight);
    Fit fit = find(trial, wanted, where);
    trial.undoTo(0);
    return fit;
  }

  private Fit find(Trial trial, Predicate<Ask<Key>> wanted, @Nullable Where where) {
    List<List<Pick>> shared = new ArrayList<>(gang.size());
    for (Needs needs : gang.tasks()) {
      int mark = trial.mark();
      for (Ask<Key> ask : needs.shared()) {
        if (wanted.test(ask) && !trial.takeShared(ask, gang.size() > 1)) {
          return new Fit.LacksShared(ask);
        }
      }
      shared.add(trial.picksSince(mark));
    }
    if (where == null) {
      return new Fit.Found(shared, List.of());
    }
    MachineSearch search = new MachineSearch(fleet(), gang, trial, where);
    List<Seat> seats = search.run();
    return seats == null
        ? new Fit.LacksMachines(!search.hasGivenUp())
        : new Fit.Found(shared, seats);
  }

  public Fleet fleet() {
    return pools.fleet(gang.prefixes());
  }

  /** What a search for it may have to build. */
  public long bytesOfIndexes() {
    return fleet().bytesOfIndexes(gang);
  }

  /** The index in which a gain may help tasks with these needs. */
  public MachineIndex indexOf(Needs needs) {
    // A reservation that yields may lie under other machines than that of its call.
    View view = gang.spansMachines() ? View.UNRESERVED : View.FREE;
    return fleet().index(IndexSpec.of(needs, view, gang.affinity()));
  }

  /**
   * Some machines that have turned over since {@code time}. The last to do so may all be unfit for
   * the gang, so it also looks among the emptiest that its tasks could reserve.
   */
  public Set<Machine> turnedOverSince(long time) {
    Set<Machine> found = new LinkedHashSet<>(fleet().turnedOverSince(time));
    for (Needs needs : gang.kinds()) {
      IndexSpec spec = IndexSpec.of(needs, View.RESERVABLE, gang.affinity()).withoutNames();
      fleet().index(spec).best(needs.thresholds(), EMPTIEST_MAX).stream()
          .filter(machine -> machine.hasTurnedOverSince(time))
          .forEach(found::add);
    }
    return found;
  }

  /** Why it would not fit even if all pools were open and empty; null if it might. */
  public @Nullable String whyNever(List<Task> tasks) {
    // The choice among the candidates of a demand is not revised, which only equal tasks never
    // need.
    boolean isExact =
        gang.kinds().size() == 1
            || gang.kinds().stream()
                .allMatch(needs ->
                    needs.local().isEmpty()
                        && needs.shared().stream()
                            .allMatch(ask -> ask.count() == ask.candidates().size()));
    Fit fit = find(Sight.of(View.EMPTY), _ -> true, Where.in(View.EMPTY));
    if (fit instanceof Fit.Found) {
      return null;
    }
    if (gang.size() > 1) {
      for (Needs kind : gang.kinds()) {
        Gang alone =
            new Gang(
                gang.prefixes(),
                List.of(kind),
                new Affinity(Affinity.Kind.APART, gang.affinity().label()));
        String why =
            new Fitting(pools, alone).whyNever(List.of(tasks.get(gang.tasks().indexOf(kind))));
        if (why != null) {
          return why;
        }
      }
    }
    return switch (fit) {
      case Fit.LacksShared(Ask<Key> ask) when isExact -> neverShared(ask, tasks);
      case Fit.LacksMachines(boolean isCertain) when isExact && isCertain -> neverSeated(tasks);
      case Fit.Found _, Fit.LacksShared _, Fit.LacksMachines _ -> null;
    };
  }

  private String neverShared(Ask<Key> ask, List<Task> tasks) {
    if (gang.size() > 1) {
      return "together, the %d tasks exceed what they can get with %s".formatted(gang.size(), ask);
    }
    String need = "%s needs %s".formatted(tasks.getFirst().key(), ask);
    List<Stock> found =
        ask.candidates().stream()
            .flatMap(key -> Stream.ofNullable(pools.find(key)))
            .filter(Stock::isPool)
            .toList();
    if (!ask.isName() && found.isEmpty()) {
      return need + ", which is not a pool";
    }
    Sight empty = Sight.of(View.EMPTY);
    return ask.size().names().stream()
        .filter(name -> found.stream().allMatch(pool -> pool.available(name, empty) == 0))
        .findFirst()
        .map(name -> "%s, which has no %s".formatted(need, name))
        .orElse(need + ", which exceeds the capacity");
  }

  private String neverSeated(List<Task> tasks) {
    if (gang.size() > 1) {
      return "the machines lack the capacity for all %d tasks%s"
          .formatted(gang.size(), gang.affinity());
    }
    Needs needs = gang.tasks().getFirst();
    String need = "%s needs %s".formatted(tasks.getFirst().key(), needs);
    if (fleet().size() == 0) {
      return "%s, but there is no pool under %s".formatted(need, gang.prefixes());
    }
    IndexSpec spec = IndexSpec.of(needs, View.EMPTY, gang.affinity()).withoutNames();
    if (fleet().index(spec).size() == 0) {
      String labelled = spec.label().isEmpty() ? "" : " that has the label " + spec.label();
      return "%s, but there is no machine%s%s".formatted(need, needs.eligible(), labelled);
    }
    for (int i = 0; i < spec.dimensions().size(); i++) {
      long[] any = new long[spec.width()];
      Arrays.fill(any, -1);
      any[1 + i] = 1;
      if (fleet().index(spec).first(any, null, Collections.emptySet(), _ -> true) == null) {
        return "%s, but no machine%s has any %s"
            .formatted(need, needs.eligible(), spec.dimensions().get(i));
      }
    }
    boolean mayLackSlash =
        needs.local().stream()
            .filter(ask -> !ask.isName())
            .flatMap(ask -> ask.candidates().stream())
            .anyMatch(each -> each.texts().getLast().isEmpty());
    return "%s, but no machine%s has that capacity%s"
        .formatted(
            need,
            needs.eligible(),
            mayLackSlash ? "; end a template with / to name all pools under it" : "");
  }

  /** What a call waits for, in words. */
  public String describe(Fit.Lack lack, Key key) {
    String who = gang.size() == 1 ? key.toString() : "the %d tasks".formatted(gang.size());
    Needs needs = gang.tasks().getFirst();
    return switch (lack) {
      case Fit.LacksShared(Ask<Key> ask) -> "%s is not free for %s".formatted(ask, who);
      case Fit.LacksMachines _ when gang.size() == 1 ->
          "no machine%s has %s free for %s".formatted(needs.eligible(), needs, who);
      case Fit.LacksMachines _ ->
          "the machines have too little free for %s%s; the first needs %s"
              .formatted(who, gang.affinity(), needs);
    };
  }
}
