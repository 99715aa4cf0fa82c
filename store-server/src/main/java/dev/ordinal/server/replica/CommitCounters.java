package dev.ordinal.server.replica;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** Counters of applied and refused commands since the process started, including replayed slots. */
public final class CommitCounters {
  private final LongAdder committed = new LongAdder();
  private final LongAdder batches = new LongAdder();
  private final LongAdder ledBatches = new LongAdder();
  private final LongAdder ledNanos = new LongAdder();
  private final LongAdder retriesAnswered = new LongAdder();
  private final Map<RefusalKind, LongAdder> refused = adders(RefusalKind.class);
  private final Map<RefusalKind, LongAdder> refusedByPrecheck = adders(RefusalKind.class);
  private final Map<RefusalKind, LongAdder> refusedGroups = adders(RefusalKind.class);
  private final Map<NotLogged, LongAdder> notLogged = adders(NotLogged.class);
  private final Map<Stage, LongAdder> nanos = adders(Stage.class);

  /** Why consensus rejected a command, or does not know its result. */
  public enum NotLogged {
    NOT_LEADER,
    OVERLOADED,
    TOO_LARGE,
    /** It may be in the log of the next leader. */
    UNDETERMINED
  }

  /** The stages of a commit outside consensus. */
  public enum Stage {
    /** Decodes, checks and proposes a request. */
    RECEIVE,
    /** Applies a slot, until readers see it. */
    APPLY,
    /** Builds and sends the replies of a slot. */
    ANSWER
  }

  private static <K extends Enum<K>> Map<K, LongAdder> adders(Class<K> kinds) {
    Map<K, LongAdder> adders = new EnumMap<>(kinds);
    for (K kind : kinds.getEnumConstants()) {
      adders.put(kind, new LongAdder());
    }
    return adders;
  }

  /** {@code orders} is the number of new order IDs in the slot. Retries get none. */
  void applied(List<Outcome> outcomes, long orders) {
    committed.add(orders);
    batches.increment();
    for (Outcome outcome : outcomes) {
      refused(outcome, refused);
    }
  }

  /** A slot that this replica proposed has its outcomes after {@code nanos}. */
  void led(long nanos) {
    ledBatches.increment();
    ledNanos.add(nanos);
  }

  /** The applied slots that this replica proposed. */
  public long ledBatches() {
    return ledBatches.sum();
  }

  /** The sum of their times from the proposal to the outcomes. */
  public long ledNanos() {
    return ledNanos.sum();
  }

  public void refusedByPrecheck(Outcome outcome) {
    refused(outcome, refusedByPrecheck);
  }

  public void retryAnswered() {
    retriesAnswered.increment();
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

  private void refused(Outcome outcome, Map<RefusalKind, LongAdder> adders) {
    RefusalKind kind = RefusalKind.of(outcome);
    if (kind != null) {
      count(adders, kind);
    }
    if (outcome instanceof Outcome.Committed partly) {
      countRefused(partly.groups());
    } else if (outcome instanceof Outcome.Refused whole) {
      countRefused(whole.groups());
    }
  }

  private void countRefused(List<GroupOutcome> groups) {
    for (int i = 0; i < groups.size(); i++) {
      if (groups.get(i) instanceof GroupOutcome.Rejected(var refusal)) {
        count(refusedGroups, RefusalKind.of(refusal));
      }
    }
  }

  private static <K> void count(Map<K, LongAdder> adders, K kind) {
    Objects.requireNonNull(adders.get(kind)).increment();
  }

  /** Adds the time from {@code sinceNanos} until now to {@code stage}. */
  public void spent(Stage stage, long sinceNanos) {
    Objects.requireNonNull(nanos.get(stage)).add(System.nanoTime() - sinceNanos);
  }

  /** The total time of {@code stage}, over all its threads. */
  public long nanos(Stage stage) {
    return sum(nanos, stage);
  }

  /** Committed transactions. */
  public long committed() {
    return committed.sum();
  }

  /** Transactions that were refused when they were applied, counting each attempt. */
  public long refused() {
    return sum(refused);
  }

  /** The part of {@link #refused()} of one kind. */
  public long refused(RefusalKind kind) {
    return sum(refused, kind);
  }

  /** Transactions that the precheck refused before they entered the log. */
  public long refusedByPrecheck() {
    return sum(refusedByPrecheck);
  }

  /** The part of {@link #refusedByPrecheck()} of one kind. */
  public long refusedByPrecheck(RefusalKind kind) {
    return sum(refusedByPrecheck, kind);
  }

  /** Refused groups of one kind, whether or not the rest of their transaction committed. */
  public long refusedGroups(RefusalKind kind) {
    return sum(refusedGroups, kind);
  }

  /** Retries that got their recorded outcome without entering the log. */
  public long retriesAnswered() {
    return retriesAnswered.sum();
  }

  /** Commands that were not logged here, or not for certain. */
  public long notLogged(NotLogged reason) {
    return sum(notLogged, reason);
  }

  /** Applied slots. */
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
