package dev.ordinal.chaos.history;

import dev.ordinal.chaos.history.Anomaly.Kind;
import dev.ordinal.chaos.history.JournalEntry.Effect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Replays the journal by what clients asked for, and holds it against what they were told. Order
 * IDs are believed, so one pass is enough.
 *
 * <p>Each entry must be a transaction that somebody sent, the only entry of it, fit into the state
 * that the entries before it left, and do there exactly what was asked; {@link StoreRows} are for
 * the store to write. Every read shows the state at its order ID; a refusal is just if the
 * transaction did not fit where it was judged. Nothing stands before what was known when it began,
 * nothing ends before its time. Subscribers were told all of it once.
 */
public final class JournalJudge {
  private final History history;
  private final Map<String, SeenOperation.Commit> commits = new HashMap<>();
  private final Map<String, Long> places = new HashMap<>();

  /** What claims to show the state at an order ID, or was judged there. */
  private final Map<Long, List<SeenOperation>> byOrder = new HashMap<>();

  private final HistoryReplay replay = new HistoryReplay();
  private final Tenures tenures;
  private Claims claims = new Claims();
  private final Knowledge knowledge;
  private final List<Anomaly> anomalies = new ArrayList<>();
  private long last;

  private JournalJudge(History history) {
    this.history = history;
    this.last = history.begin();
    this.tenures = new Tenures(history.leases());
    this.knowledge = new Knowledge(history.operations());
    for (SeenOperation.Commit commit : history.commits()) {
      if (commits.put(commit.transaction().id(), commit) != null) {
        throw new IllegalArgumentException("sent twice: " + commit.transaction().id());
      }
      if (commit.outcome() instanceof Told.Refused(long order)) {
        byOrder.computeIfAbsent(order, _ -> new ArrayList<>()).add(commit);
      }
    }
    for (SeenOperation.Read read : history.reads()) {
      byOrder.computeIfAbsent(read.reading().order(), _ -> new ArrayList<>()).add(read);
    }
  }

  /** Everything that is wrong; empty if nothing is. */
  public static List<Anomaly> judge(History history) {
    return new JournalJudge(history).judge();
  }

  private List<Anomaly> judge() {
    look();
    for (JournalEntry entry : history.journal()) {
      replay(entry);
      look();
    }
    byOrder.forEach((order, operations) ->
        add(Kind.INVENTED, "order ID %d of %s".formatted(order, operations)));
    commits.values().forEach(this::checkOutcome);
    checkTime();
    history.subscriptions().forEach(this::check);
    return anomalies;
  }

  private void replay(JournalEntry entry) {
    if (entry.order() != last + 1) {
      add(Kind.ORDER_NOT_DENSE, "%d follows %d".formatted(entry.order(), last));
    }
    last = entry.order();
    SeenOperation.Commit commit = commits.get(entry.id());
    if (entry.id().equals(JournalEntry.ENDED)) {
      checkEnd(withoutPlacer(entry));
    } else if (commit != null) {
      check(entry, commit);
    } else if (!isOfOthers(entry)) {
      add(Kind.INVENTED, "%s: nobody sent it".formatted(entry));
    }
    replay.apply(entry);
    tenures.apply(entry, commit);
  }

  private boolean isOfOthers(JournalEntry entry) {
    return StoreRows.make(entry)
        || PlacerJudge.isInChargeOf(entry, history)
        || (entry.id().equals(JournalEntry.NEIGHBOUR) && entry.effects().isEmpty());
  }

  private void check(JournalEntry entry, SeenOperation.Commit commit) {
    Long earlier = places.putIfAbsent(entry.id(), last);
    if (earlier != null) {
      add(Kind.TWICE, "%s stands at %d and at %d".formatted(entry.id(), earlier, last));
    }
    Trial trial = new Trial(replay, claims, commit.transaction());
    Anomaly anomaly = anomaly(entry, commit.outcome(), trial);
    if (anomaly != null) {
      anomalies.add(anomaly);
    }
    claims = trial.claims();
  }

  /** One entry can end the leases of clients together with those of reservations. */
  private static JournalEntry withoutPlacer(JournalEntry entry) {
    List<Effect> others =
        entry.effects().stream().filter(effect -> !PlacerJudge.isInChargeOf(effect)).toList();
    return new JournalEntry(entry.order(), entry.id(), others);
  }

  private void checkEnd(JournalEntry entry) {
    // A name has no tenure of its own. It goes with its holder.
    JournalEntry rows =
        new JournalEntry(
            entry.order(),
            entry.id(),
            entry.effects().stream().filter(effect -> !isName(effect)).toList());
    String objection = tenures.objection(rows, knowledge.since(last));
    if (objection != null) {
      add(Kind.WRONG_END, "%s: %s".formatted(entry, objection));
    }
    List<Effect> expected = poolsFreedBy(rows);
    claims
        .end(tenures.leasesEndedBy(rows))
        .forEach((key, claim) -> expected.add(takenBack(key, claim)));
    expected.sort(Comparator.comparing(Effect::key));
    List<Effect> written =
        entry.effects().stream()
            .filter(effect -> effect.content() != null || isName(effect))
            .toList();
    if (!written.equals(expected)) {
      add(Kind.WRONG_END, "%s should have taken back %s".formatted(entry, expected));
    }
  }

  private List<Effect> poolsFreedBy(JournalEntry entry) {
    NavigableMap<String, @Nullable SeenContent> draft = new TreeMap<>();
    DraftRows rows = new DraftRows(replay, draft);
    entry.effects().stream()
        .filter(effect -> effect.content() == null)
        .forEach(effect -> rows.replace(effect.key(), null));
    List<Effect> pools = new ArrayList<>();
    draft.forEach((key, content) -> pools.add(new Effect(key, content)));
    pools.removeIf(effect -> effect.content() == null && !isName(effect));
    return pools;
  }

  private static boolean isName(Effect effect) {
    return effect.key().startsWith(PoolJudge.NAMES);
  }

  private Effect takenBack(String key, long claim) {
    return replay.content(key) instanceof SeenContent.Counter(long value, long low, long high)
        ? new Effect(key, new SeenContent.Counter(value - claim, low, high))
        : new Effect(key, null);
  }

  private @Nullable Anomaly anomaly(JournalEntry entry, Told outcome, Trial trial) {
    if (trial.misfit() != null) {
      return new Anomaly(Kind.MISFIT, "%s at %d: %s".formatted(entry.id(), last, trial.misfit()));
    }
    if (!trial.effects().equals(entry.effects())) {
      return new Anomaly(
          Kind.WRONG_EFFECT, "%s should have done %s".formatted(entry, trial.effects()));
    }
    return outcome instanceof Told.Committed told && !told.equals(trial.outcome(told.order()))
        ? new Anomaly(
            Kind.WRONG_OUTCOME,
            "%s had the outcome %s, its client was told %s"
                .formatted(entry, trial.outcome(last), told))
        : null;
  }

  /** Compares the present state with every transaction that saw it or was judged in it. */
  private void look() {
    List<SeenOperation> operations = byOrder.remove(last);
    for (SeenOperation operation : operations == null ? List.<SeenOperation>of() : operations) {
      switch (operation) {
        case SeenOperation.Read read -> compare(read);
        case SeenOperation.Commit commit -> {
          if (new Trial(replay, claims, commit.transaction()).misfit() == null
              && !tenures.mayBeOverFor(commit)) {
            add(Kind.WRONG_REFUSAL, "%s fits into the state at %d".formatted(commit, last));
          }
        }
      }
    }
  }

  private void compare(SeenOperation.Read read) {
    List<SeenRow> rows = replay.rows(read.reading().ranges());
    Kind kind =
        history.isBy(ClientRole.PARTIAL_MIRROR, read) ? Kind.WRONG_MIRROR_READ : Kind.WRONG_READ;
    if (history.isBy(ClientRole.POOL_WATCH, read)) {
      kind = Kind.WRONG_POOL_VIEW;
      rows =
          rows.stream()
              .filter(row -> row.content() instanceof SeenContent.Pool)
              .map(row -> SeenRow.watched(row.key(), row.content()))
              .toList();
    }
    if (!rows.equals(read.rows())) {
      add(kind, "%s should have shown %s".formatted(read, rows));
    }
  }

  private void checkOutcome(SeenOperation.Commit commit) {
    @Nullable Long place = places.get(commit.transaction().id());
    boolean told =
        switch (commit.outcome()) {
          case Told.Committed(long order, _, _) -> place != null && place == order;
          case Told.Refused _, Told.Dropped _ -> place == null;
          case Told.Unknown _ -> true;
        };
    if (!told) {
      add(Kind.WRONG_OUTCOME, "%s stands at %s in the journal".formatted(commit, place));
    }
  }

  private void checkTime() {
    for (SeenOperation operation : history.operations()) {
      long known = knowledge.before(operation.span());
      boolean outdated =
          switch (operation) {
            case SeenOperation.Read read -> read.current() && read.reading().order() < known;
            case SeenOperation.Commit commit ->
                places.getOrDefault(commit.transaction().id(), Long.MAX_VALUE) <= known;
          };
      if (outdated) {
        add(Kind.OUTDATED, "%s began when order ID %d was known".formatted(operation, known));
      }
    }
  }

  private void check(Heard subscription) {
    if (subscription.through() > last) {
      add(
          Kind.WRONG_SUBSCRIPTION,
          "%s ends behind the journal, at %d".formatted(subscription, last));
    }
    List<JournalEntry> expected = new ArrayList<>();
    for (JournalEntry entry : history.journal()) {
      if (entry.order() > subscription.after() && entry.order() <= subscription.through()) {
        JournalEntry selected = entry.within(subscription.ranges());
        if (!selected.effects().isEmpty()) {
          expected.add(selected);
        }
      }
    }
    // Who wants everything is told what changed nothing too; that it is there, the journal shows.
    List<JournalEntry> told =
        subscription.entries().stream().filter(entry -> !entry.effects().isEmpty()).toList();
    for (int i = 0; i < Math.max(told.size(), expected.size()); i++) {
      JournalEntry one = i < told.size() ? told.get(i) : null;
      JournalEntry other = i < expected.size() ? expected.get(i) : null;
      if (one == null || !one.equals(other)) {
        add(
            Kind.WRONG_SUBSCRIPTION,
            "client %d, after %d, was told %s instead of %s"
                .formatted(subscription.client(), subscription.after(), one, other));
        return;
      }
    }
  }

  private void add(Kind kind, String detail) {
    anomalies.add(new Anomaly(kind, detail));
  }
}
