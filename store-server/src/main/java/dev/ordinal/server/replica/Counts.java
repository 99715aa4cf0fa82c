package dev.ordinal.server.replica;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.outcome.Outcome;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** What this process has applied, and sent away, since it started; replayed slots included. */
public final class Counts {
  private final LongAdder committed = new LongAdder();
  private final LongAdder batches = new LongAdder();
  private final LongAdder repeatsAtDoor = new LongAdder();
  private final Map<RefusalKind, LongAdder> refused = adders(RefusalKind.class);
  private final Map<RefusalKind, LongAdder> refusedAtDoor = adders(RefusalKind.class);
  private final Map<NotLogged, LongAdder> notLogged = adders(NotLogged.class);
  private final Map<Stage, LongAdder> nanos = adders(Stage.class);

  /** Why consensus did not take a command, or cannot tell what became of it. */
  public enum NotLogged {
    NOT_LEADER,
    OVERLOADED,
    TOO_LARGE,
    /** It may be in the log of the next leader. */
    UNDETERMINED
  }

  /** What a thread does for commits here, beside ordering and logging them. */
  public enum Stage {
    /** Takes a request: decodes it, looks whether its outcome is certain, and hands it on. */
    RECEIVE,
    /** Applies a slot, until readers see it. */
    APPLY,
    /** Makes and sends the answers of a slot. */
    ANSWER
  }

  private static <K extends Enum<K>> Map<K, LongAdder> adders(Class<K> kinds) {
    Map<K, LongAdder> adders = new EnumMap<>(kinds);
    for (K kind : kinds.getEnumConstants()) {
      adders.put(kind, new LongAdder());
    }
    return adders;
  }

  /** {@code orders} is how many order IDs the slot handed out: repeated answers have none. */
  void applied(List<Outcome> outcomes, long orders) {
    committed.add(orders);
    batches.increment();
    for (Outcome outcome : outcomes) {
      refused(outcome, refused);
    }
  }

  public void refusedAtDoor(Outcome outcome) {
    refused(outcome, refusedAtDoor);
  }

  public void repeatedAtDoor() {
    repeatsAtDoor.increment();
  }

  void notLogged(RequestAnswer verdict, int commands) {
    NotLogged reason =
        switch (verdict) {
          case RequestAnswer.NotLeader _ -> NotLogged.NOT_LEADER;
          case RequestAnswer.Overloaded _ -> NotLogged.OVERLOADED;
          case RequestAnswer.TooLarge _ -> NotLogged.TOO_LARGE;
          case RequestAnswer.Undetermined _ -> NotLogged.UNDETERMINED;
          case RequestAnswer.OnReads _, RequestAnswer.OnMembership _ ->
              throw new IllegalArgumentException("not about a command: " + verdict);
        };
    Objects.requireNonNull(notLogged.get(reason)).add(commands);
  }

  private static void refused(Outcome outcome, Map<RefusalKind, LongAdder> adders) {
    RefusalKind kind = RefusalKind.of(outcome);
    if (kind != null) {
      count(adders, kind);
    }
  }

  private static <K> void count(Map<K, LongAdder> adders, K kind) {
    Objects.requireNonNull(adders.get(kind)).increment();
  }

  /** {@code stage} took its thread from {@code sinceNanos} until now. */
  public void spent(Stage stage, long sinceNanos) {
    Objects.requireNonNull(nanos.get(stage)).add(System.nanoTime() - sinceNanos);
  }

  /** Time that {@code stage} has taken so far, of all its threads. */
  public long nanos(Stage stage) {
    return sum(nanos, stage);
  }

  /** Transactions that took effect. */
  public long committed() {
    return committed.sum();
  }

  /** Transactions that did not, each time that they were asked for. */
  public long refused() {
    return sum(refused);
  }

  /** Of {@link #refused()}. */
  public long refused(RefusalKind kind) {
    return sum(refused, kind);
  }

  /** Transactions that were sent away before they entered the log. */
  public long refusedAtDoor() {
    return sum(refusedAtDoor);
  }

  /** Of {@link #refusedAtDoor()}. */
  public long refusedAtDoor(RefusalKind kind) {
    return sum(refusedAtDoor, kind);
  }

  /** Recorded outcomes, told once more without a slot. */
  public long repeatsAtDoor() {
    return repeatsAtDoor.sum();
  }

  /** Commands that were not logged here, or not for certain. */
  public long notLogged(NotLogged reason) {
    return sum(notLogged, reason);
  }

  /** Slots. */
  public long batches() {
    return batches.sum();
  }

  private static long sum(Map<?, LongAdder> adders) {
    return adders.values().stream().mapToLong(LongAdder::sum).sum();
  }

  private static <K> long sum(Map<K, LongAdder> adders, K kind) {
    return Objects.requireNonNull(adders.get(kind)).sum();
  }
}
