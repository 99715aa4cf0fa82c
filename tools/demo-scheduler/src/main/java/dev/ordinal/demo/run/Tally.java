package dev.ordinal.demo.run;

import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PoolRefusal;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/** Counts what a scheduler does, and tells its listener. */
public final class Tally {
  private static final int EXAMPLES_MAX = 3;

  private final SchedulerListener listener;
  private final List<Placement> placements = new ArrayList<>();
  private final List<PendingTask> unplaced = new ArrayList<>();
  private final List<String> unplacedExamples = new ArrayList<>();
  private final Map<String, Long> refusals = new TreeMap<>();
  private final Histogram decidingMicros = new Histogram(3);
  private final Histogram committingMicros = new Histogram(3);
  private long attempts;
  private long committed;
  private long refused;
  private long stale;
  private long notAccepted;
  private long unknown;
  private long unanswered;

  public Tally(SchedulerListener listener) {
    this.listener = listener;
  }

  public void proposed(int tasks, long decidingNanos) {
    attempts += tasks;
    unanswered++;
    decidingMicros.recordValue(decidingNanos / 1_000);
    listener.onProposed(tasks, decidingNanos);
  }

  public void answered(Outcome outcome, long latencyNanos) {
    unanswered--;
    switch (outcome) {
      case Outcome.Committed(_, List<GroupOutcome> groups, _) -> {
        committed++;
        countRefusals(groups);
      }
      case Outcome.Refused(List<GroupOutcome> groups, _) -> {
        refused++;
        countRefusals(groups);
      }
      case Outcome.TooOld _, Outcome.OutOfRange _ -> stale++;
      case Outcome.NotAccepted _ -> notAccepted++;
      case Outcome.Unknown _ -> unknown++;
      case Outcome.Invalid _ -> {}
    }
    committingMicros.recordValue(latencyNanos / 1_000);
    listener.onAnswered(outcome, latencyNanos);
  }

  /** Nobody will read the answers to the transactions in flight. */
  public void abandoned() {
    unknown += unanswered;
    unanswered = 0;
  }

  public void placed(Placement placement, OrderId order) {
    placements.add(placement);
    listener.onPlaced(placement, order);
  }

  private void countRefusals(List<GroupOutcome> groups) {
    for (GroupOutcome group : groups) {
      if (group instanceof Refusal refusal) {
        refusals.merge(kind(refusal.reason()), 1L, Long::sum);
        listener.onRefused(refusal);
      }
    }
  }

  private static String kind(RefusalReason reason) {
    return switch (reason) {
      case PoolRefusal pool when pool.problem() == PoolRefusal.Problem.MISSING -> "not_a_counter";
      case RefusalReason.NotACounter _ -> "not_a_counter";
      case PoolRefusal _, RefusalReason.OutOfBounds _ -> "bound";
      case RefusalReason.GuardFailed _, RefusalReason.CounterGuardFailed _ -> "guard";
      case RefusalReason.Written _ -> "write";
      case RefusalReason.Deleted _ -> "delete";
      case RefusalReason.RangeChanged _ -> "phantom";
      case RefusalReason.JournalMoved _ -> "journal_moved";
      default -> "other";
    };
  }

  /** An explanation examines every node, so only the first few tasks get one. */
  public void unplaced(PendingTask task, Supplier<String> explanation) {
    unplaced.add(task);
    if (unplacedExamples.size() < EXAMPLES_MAX) {
      unplacedExamples.add(task.name() + ": " + explanation.get());
    }
    listener.onUnplaced(task);
  }

  public SchedulerReport report(String scheduler) {
    return new SchedulerReport(
        scheduler,
        placements,
        unplaced,
        unplacedExamples,
        attempts,
        refusals,
        new SchedulerReport.Transactions(committed, refused, stale, notAccepted, unknown),
        decidingMicros,
        committingMicros);
  }
}
