package dev.ordinal.batch.plan;

import com.google.common.collect.Sets;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides which jobs of a cluster start tasks now. The highest priority goes first, then the share
 * that uses the least of the cluster for its weight, then the oldest job. A gang starts all of its
 * tasks in one turn or none; for other jobs each task is a turn. For the first job that does not
 * fit, it looks for a {@link Way} to make room.
 *
 * <p>An object makes one pass. It skips the jobs of which the {@link Backlog} knows that they do
 * not fit.
 */
public final class QueuePlanner {
  /** A pass looks for a way for the first jobs of so many lanes, not counting hopeless ones. */
  private static final int CLAIMS_MAX = 100;

  private static final long SECOND_MILLIS = 1_000;

  private final Queue queue;
  private final Backlog backlog;
  private final Room room;
  private final Moment now;
  private final Allocation allocation;

  /** By name, in the order of their first turns. */
  private final Map<String, Applicant> applicants = new LinkedHashMap<>();

  private final Set<Lane> claims = new HashSet<>();

  /** Without backfill, the first job that does not fit. */
  private @Nullable String blocker;

  /**
   * Begins a pass.
   *
   * @param chance draws among equally good instances
   */
  public QueuePlanner(Queue queue, Backlog backlog, Room room, Moment now, RandomGenerator chance) {
    this.queue = queue;
    this.backlog = backlog;
    this.room = room;
    this.now = now;
    this.allocation = new Allocation(room, backlog.begin(room), backlog.waiting(), chance);
  }

  /**
   * The result of a pass.
   *
   * @param turns in the order of the queue
   * @param reserved the IDs of the instances that are kept for one job
   * @param isCutShort whether more jobs may fit
   */
  public record Pass(List<Turn> turns, Set<String> reserved, boolean isCutShort) {}

  /**
   * Plans until no job fits, or about {@code tasksMax} tasks have a place. It also ends when a job
   * gives held room back, because skipped jobs may fit then.
   */
  public Pass plan(int tasksMax) {
    PriorityQueue<ShareCursor> shares = cursors(this::nextPromising);
    while (!shares.isEmpty()
        && blocker == null
        && allocation.tasks() < tasksMax
        && !allocation.hasReleased()) {
      step(shares, false);
    }
    return end(shares.isEmpty() && blocker == null);
  }

  /** Decides the same, but gives every waiting job a turn, and so a reason. */
  public Pass forecast() {
    PriorityQueue<ShareCursor> shares =
        cursors((share, state, after) -> share.lanes(state).next(after));
    while (!shares.isEmpty()) {
      step(shares, true);
    }
    return end(blocker == null);
  }

  private Pass end(boolean isComplete) {
    backlog.end(allocation.fleet(), allocation.changed(), isComplete);
    return new Pass(
        applicants.values().stream().map(Applicant::turn).toList(),
        allocation.reserved(),
        !isComplete && blocker == null);
  }

  private PriorityQueue<ShareCursor> cursors(ShareCursor.Search search) {
    PriorityQueue<ShareCursor> cursors =
        new PriorityQueue<>(
            Comparator.comparingInt((ShareCursor each) -> each.current().job.priority())
                .reversed()
                .thenComparingDouble(each ->
                    each.used().partOf(room.all()) / queue.weight(each.current().job.share()))
                .thenComparing(each -> each.current().job, Candidate.BY_AGE));
    backlog
        .shares()
        .forEach((name, share) -> {
          ShareCursor cursor = new ShareCursor(share, backlog.used(name), search);
          if (!cursor.isDone()) {
            cursors.add(cursor);
          }
        });
    return cursors;
  }

  private @Nullable Lane nextPromising(
      ShareQueue share, Lane.State state, @Nullable Candidate after) {
    boolean needsTurn =
        switch (state) {
          case READY -> true;
          case BLOCKED -> !queue.backfill() || takesClaims();
          case HOPELESS -> !queue.backfill();
        };
    LaneTree lanes = share.lanes(state);
    return needsTurn ? lanes.next(after) : lanes.nextFitting(after, allocation.openings());
  }

  /** Only one job has reservations, so that no two wait for each other. */
  private boolean takesClaims() {
    return allocation.reserved().isEmpty() && claims.size() < CLAIMS_MAX;
  }

  private void step(PriorityQueue<ShareCursor> shares, boolean visitsAll) {
    ShareCursor share = shares.remove();
    Applicant next = share.current();
    applicants.putIfAbsent(next.job.name(), next);
    takeTurn(next, share);
    if (next.why != null && blocker == null && !queue.backfill()) {
      blocker = next.job.name();
    }
    if (next.isDone()) {
      share.advance(visitsAll || next.why == null);
    }
    if (!share.isDone()) {
      shares.add(share);
    }
  }

  private void takeTurn(Applicant next, ShareCursor share) {
    String first = blocker;
    if (first != null) {
      next.why = () -> new WaitReason.Behind(first);
    } else if (next.job.isRestarting()) {
      next.why = () -> new WaitReason.Stopping(next.job.state().count(JobTask.State.STOPPING));
    } else if (allocation.place(next)) {
      share.use(next.job.need(), next.job.together());
    } else if (next.lane.state() != Lane.State.HOPELESS) {
      share.mark(Lane.State.BLOCKED);
      if (takesClaims() && claims.add(next.lane)) {
        claim(next, share);
      }
    }
  }

  /** Looks for a way to make room, and reserves the instances against later jobs. */
  private void claim(Applicant next, ShareCursor share) {
    // Later jobs give their room back as soon as instances are reserved for this one.
    Set<String> behind = Sets.difference(room.held().keySet(), applicants.keySet());
    if (!behind.isEmpty() && allocation.reserveRoomOf(behind, next)) {
      return;
    }
    Clearing clearing = new Clearing(next, backlog, room);
    boolean isOld = isOld(next.job);
    Optional<Way> way = queue.preemption() ? clearing.byStopping() : Optional.empty();
    if (way.isEmpty() && isOld) {
      way = clearing.byWaiting();
    }
    if (way.isPresent()) {
      allocation.reserve(way.get(), next);
    } else if ((isOld || queue.preemption()) && clearing.isHopeless()) {
      share.mark(Lane.State.HOPELESS);
      claims.remove(next.lane);
    }
  }

  /** A job with held room keeps it: it was old by some scheduler's clock, or it has preempted. */
  private boolean isOld(Candidate job) {
    long ageMillis = now.millis() - job.job().submittedAt().millis();
    return ageMillis >= queue.patienceSeconds() * SECOND_MILLIS
        || room.held().containsKey(job.name());
  }
}
