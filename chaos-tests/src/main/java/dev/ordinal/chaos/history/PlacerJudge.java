package dev.ordinal.chaos.history;

import com.google.common.collect.Maps;
import dev.ordinal.chaos.history.Anomaly.Kind;
import dev.ordinal.chaos.history.JournalEntry.Effect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Holds the answers of the placer against the journal. The placer makes its own transactions, so
 * its keys are apart from all others, and each row tells by its value which call it belongs to.
 *
 * <p>A call has rows in at most one entry, unless the placer itself has deleted the earlier ones.
 * Its answer names that entry, or there is none. Tasks never exceed a capacity, calls start in
 * their turn, and no reservation is left in the end.
 */
public final class PlacerJudge {
  /** Of all that the placer, its clients and its rival write. */
  public static final String KEYS = "placer/";

  public static final String MACHINES = KEYS + "node/";
  public static final String QUOTA = KEYS + "quota";
  public static final String TASKS = KEYS + "task/";
  public static final String ROW_TEMPLATE = TASKS + "on/{name}/";
  public static final String RESERVATIONS = KEYS + "reserved/";

  /** The ID of all transactions beside the placer's, and the value of their rows. */
  public static final String RIVAL = "rival";

  private final Map<String, PlacerCall> calls = new LinkedHashMap<>();
  private final Map<String, SeenContent> rows = new TreeMap<>();

  /** By call: the order ID of its first placement, and its placement that has not been undone. */
  private final Map<String, Long> starts = new HashMap<>();

  private final Map<String, PlacerCall.Placed> standing = new HashMap<>();
  private final List<Anomaly> anomalies = new ArrayList<>();

  private PlacerJudge(PlacerHistory history) {
    history.calls().forEach(call -> calls.put(call.request().name(), call));
  }

  /** Everything that is wrong. It needs the whole journal. */
  public static List<Anomaly> judge(History history) {
    PlacerJudge judge = new PlacerJudge(history.placer());
    history.journal().forEach(judge::replay);
    judge.calls.values().forEach(judge::checkAnswer);
    history.placer().dues().forEach(judge::checkTurn);
    judge.checkReservations();
    return judge.anomalies;
  }

  /** Whether {@code entry} is by the placer or its rival. An undo may have changed nothing. */
  static boolean isInChargeOf(JournalEntry entry, History history) {
    boolean hasCalls = !history.placer().calls().isEmpty();
    return (entry.id().equals(RIVAL) || (hasCalls && entry.id().equals(JournalEntry.UNSIGNED)))
        && entry.effects().stream().allMatch(PlacerJudge::isInChargeOf);
  }

  static boolean isInChargeOf(Effect effect) {
    return effect.key().startsWith(KEYS);
  }

  private void replay(JournalEntry entry) {
    List<Effect> effects = entry.effects().stream().filter(PlacerJudge::isInChargeOf).toList();
    Map<String, Map<String, List<SeenAllocation>>> created = new TreeMap<>();
    for (Effect effect : effects) {
      String key = effect.key();
      SeenContent content = effect.content();
      SeenContent before = content == null ? rows.remove(key) : rows.put(key, content);
      if (key.startsWith(RESERVATIONS) || !entry.id().equals(JournalEntry.UNSIGNED)) {
        continue;
      }
      if (content instanceof SeenContent.Allocated(String call, List<SeenAllocation> held)) {
        created.computeIfAbsent(call, _ -> new TreeMap<>()).put(key, held);
      }
      if (before instanceof SeenContent.Allocated(String call, _)) {
        undone(call, key, content == null, entry);
      }
    }
    created.forEach((call, own) -> placed(call, entry.order(), own));
    if (!effects.isEmpty()) {
      checkCapacities(entry.order());
    }
  }

  private void undone(String call, String row, boolean isDeleted, JournalEntry entry) {
    standing.remove(call);
    if (!isDeleted || call.equals(RIVAL)) {
      add(Kind.WRONG_PLACEMENT, "%s takes the row %s from %s".formatted(entry, row, call));
    }
  }

  private void placed(String name, long order, Map<String, List<SeenAllocation>> own) {
    Map<String, List<String>> pools =
        Maps.transformValues(own, held -> held.stream().map(SeenAllocation::pool).toList());
    PlacerCall.Placed earlier = standing.put(name, new PlacerCall.Placed(order, pools));
    starts.putIfAbsent(name, order);
    if (earlier != null) {
      add(
          Kind.PLACED_TWICE,
          "%s is placed at %d and at %d".formatted(name, earlier.order(), order));
    }
    PlacerCall call = calls.get(name);
    if (call == null || !own.equals(rowsOn(call.request(), own))) {
      add(Kind.WRONG_PLACEMENT, "%s at %d is not what %s asks for".formatted(own, order, call));
    }
  }

  /** The rows that {@code request} must have, on the machines that {@code found} has for it. */
  private static Map<String, List<SeenAllocation>> rowsOn(
      SeenRequest request, Map<String, List<SeenAllocation>> found) {
    Map<String, List<SeenAllocation>> expected = new TreeMap<>();
    for (String task : request.tasks()) {
      String machine =
          found.entrySet().stream()
              .filter(row -> row.getKey().endsWith(task))
              .map(row -> row.getValue().getFirst().pool())
              .filter(pool -> pool.startsWith(MACHINES))
              .findFirst()
              .orElse(MACHINES);
      List<SeenAllocation> held = new ArrayList<>();
      held.add(new SeenAllocation(machine, request.size()));
      if (request.has(SeenRequest.Feature.QUOTA)) {
        held.add(new SeenAllocation(QUOTA, request.size()));
      }
      String prefix = "";
      if (request.has(SeenRequest.Feature.UNDER_MACHINE)) {
        held.add(new SeenAllocation(task, SeenAmounts.NONE));
        prefix = ROW_TEMPLATE.replace("{name}", machine.substring(MACHINES.length()));
      }
      expected.put(prefix + task, held);
    }
    return expected;
  }

  /** A reservation may exceed a capacity, because nothing runs in it. */
  private void checkCapacities(long order) {
    Map<String, SeenAmounts> taken = new TreeMap<>();
    rows.forEach((key, content) -> {
      if (!key.startsWith(RESERVATIONS)) {
        content.held().forEach(each -> taken.merge(each.pool(), each.amounts(), SeenAmounts::plus));
      }
    });
    taken.forEach((key, sum) -> {
      SeenContent pool = rows.get(key);
      if (!(pool instanceof SeenContent.Pool(SeenAmounts capacity, _, _, _))
          || !capacity.covers(sum)) {
        add(Kind.OVERBOOKED, "at %d, tasks hold %s of %s, %s".formatted(order, sum, key, pool));
      }
    });
  }

  private void checkAnswer(PlacerCall call) {
    PlacerCall.Placed placed = standing.get(call.request().name());
    boolean isTrue =
        switch (call.ending()) {
          case PlacerCall.Placed told -> told.equals(placed);
          case PlacerCall.Unplaced _ -> placed == null;
          case PlacerCall.InDoubt _ -> true;
        };
    if (!isTrue) {
      String truth = Objects.toString(placed, "no placement of it");
      add(Kind.WRONG_PLACEMENT, "%s, but the journal has %s".formatted(call, truth));
    }
  }

  private void checkTurn(PlacerHistory.Due due) {
    if (starts.getOrDefault(due.call(), Long.MAX_VALUE) > due.order()) {
      add(
          Kind.OVERTAKEN,
          "a later call took the turn of %s at %d".formatted(due.call(), due.order()));
    }
  }

  /** The reservation of a call without an answer may stay until its lease ends. */
  private void checkReservations() {
    Set<String> left = new TreeSet<>(rows.keySet());
    left.removeIf(key -> !key.startsWith(RESERVATIONS));
    calls.values().stream()
        .filter(call -> call.ending() instanceof PlacerCall.InDoubt)
        .map(PlacerCall::request)
        .filter(request -> request.has(SeenRequest.Feature.RESERVING))
        .flatMap(request -> request.tasks().stream())
        .forEach(task -> left.remove(RESERVATIONS + task));
    left.forEach(key -> add(Kind.RESERVATION_LEFT, "%s outlives its call".formatted(key)));
  }

  private void add(Kind kind, String detail) {
    anomalies.add(new Anomaly(kind, detail));
  }
}
