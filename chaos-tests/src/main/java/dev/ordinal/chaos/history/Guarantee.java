package dev.ordinal.chaos.history;

import java.util.List;
import java.util.function.Predicate;

/** The guarantees that the judges check. Each kind of {@link Anomaly} violates one. */
public enum Guarantee {
  SERIALIZABILITY("transactions are atomic and serializable", JournalJudge.class, "commits"),
  DURABILITY("no acknowledged outcome is lost", JournalJudge.class, "outcomes"),
  AT_MOST_ONCE("a transaction takes effect at most once", JournalJudge.class, "commits"),
  JUSTIFIED_REFUSALS("every refusal has a cause", JournalJudge.class, "refusals"),
  SNAPSHOTS("a read is a snapshot", JournalJudge.class, "reads"),
  MIRROR_SNAPSHOTS("a read on a partial mirror is a snapshot", JournalJudge.class, "reads"),
  WATCH_SNAPSHOTS("a view of watched pools is a snapshot", JournalJudge.class, "views"),
  REAL_TIME("order IDs agree with real time", JournalJudge.class, "operations"),
  EXPIRY("expiry is atomic, and never early", JournalJudge.class, "expirations"),
  SUBSCRIPTIONS("subscriptions are ordered and gap-free", JournalJudge.class, "records"),
  POOLS("nothing is allocated twice, and nothing leaks", PoolJudge.class, "states"),
  PLACER("the placer starts a call once, in its turn", PlacerJudge.class, "calls"),
  LISTS("lists are strictly serializable", AppendJudge.class, "operations"),
  REGISTERS("registers are linearizable", RegisterJudge.class, "operations");

  private final String claim;
  private final Class<?> judge;
  private final String unit;

  Guarantee(String claim, Class<?> judge, String unit) {
    this.claim = claim;
    this.judge = judge;
    this.unit = unit;
  }

  /** Returns the result for this guarantee, given all anomalies of {@code history}. */
  public Check check(History history, List<Anomaly> anomalies) {
    boolean lacksInput =
        (judge == JournalJudge.class || judge == PlacerJudge.class) && history.journal().isEmpty();
    long violations = count(anomalies, anomaly -> anomaly.kind().violates() == this);
    return new Check(
        claim, judge.getSimpleName(), lacksInput ? 0 : checked(history), unit, violations);
  }

  private long checked(History history) {
    Predicate<SeenOperation.Read> onMirror = read -> history.isBy(ClientRole.PARTIAL_MIRROR, read);
    Predicate<SeenOperation.Read> onWatch = read -> history.isBy(ClientRole.POOL_WATCH, read);
    return switch (this) {
      case SERIALIZABILITY, AT_MOST_ONCE -> history.journaledCommits();
      case DURABILITY -> history.commits().size() - history.count(Told.Unknown.class);
      case JUSTIFIED_REFUSALS -> history.count(Told.Refused.class);
      case SNAPSHOTS -> count(history.reads(), onMirror.or(onWatch).negate());
      case MIRROR_SNAPSHOTS -> count(history.reads(), onMirror);
      case WATCH_SNAPSHOTS -> count(history.reads(), onWatch);
      case REAL_TIME ->
          history.journaledCommits() + count(history.reads(), SeenOperation.Read::current);
      case EXPIRY -> count(history.journal(), entry -> entry.id().equals(JournalEntry.ENDED));
      case SUBSCRIPTIONS -> history.recordsHeard();
      case POOLS -> PoolJudge.states(history);
      case PLACER -> history.placer().answered();
      case LISTS -> ListTransaction.all(history).size();
      case REGISTERS ->
          RegisterJudge.calls(history).values().stream()
              .mapToLong(calls -> count(calls, call -> !call.refused()))
              .sum();
    };
  }

  private static <T> long count(List<T> all, Predicate<T> wanted) {
    return all.stream().filter(wanted).count();
  }
}
