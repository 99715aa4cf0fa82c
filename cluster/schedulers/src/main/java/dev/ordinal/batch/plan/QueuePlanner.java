package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.Comparator;
import java.util.HashMap;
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
 * Decides which jobs of a cluster start tasks now. The highest precedence goes first, then the
 * highest priority, then the share that uses, or has used, the least of the cluster for its weight,
 * then the oldest job. A gang starts all of its tasks in one turn or none; for other jobs each task
 * is a turn. The first jobs that do not fit may claim room.
 *
 * <p>An object makes one pass. It skips the jobs of which the {@link Backlog} knows that they do
 * not fit.
 */
public final class QueuePlanner {
  /** The first jobs of so many lanes claim room, not counting hopeless ones. */
  private static final int CLAIMS_MAX = 100;

  /** So many of each share may claim besides: at its ceiling, or to take back its guarantee. */
  private static final int SHARE_CLAIMS = 10;

  private final Queue queue;
  private final Backlog backlog;
  private final ClusterView view;

  private final QueuePlacement placement;

  /** By name, in the order of their first turns. */
  private final Map<String, Applicant> applicants = new LinkedHashMap<>();

  private final Set<Lane> claims = new HashSet<>();
  private final Map<String, Integer> quotaClaims = new HashMap<>();
  private final Map<ShareQueue, Integer> roomClaims = new HashMap<>();
  private boolean hasWaitingHolder;

  /** Without backfill, the first job of each share that cannot start. */
  private final Map<String, String> firstOfShare = new HashMap<>();

  /** The first of those that lacks room. A job at its ceiling blocks no other share. */
  private @Nullable String blocker;

  /**
   * Begins a pass.
   *
   * @param chance draws among equally good instances
   */
  public QueuePlanner(Queue queue, Backlog backlog, ClusterView view, RandomGenerator chance) {
    this.queue = queue;
    this.backlog = backlog;
    this.view = view;

    this.placement = new QueuePlacement(view, backlog.begin(view), backlog.waiting(), chance);
  }

  /**
   * The result of a pass.
   *
   * @param turns in the order of the queue
   * @param isCutShort whether more jobs may fit
   */
  public record Pass(List<Turn> turns, boolean isCutShort) {}

  /** Plans until no job fits, or about {@code tasksMax} tasks have a place. */
  public Pass plan(int tasksMax) {
    PriorityQueue<ShareCursor> shares = cursors(this::nextPromising);
    while (!shares.isEmpty() && placement.tasks() < tasksMax) {
      if (isBlocked(shares.element())) {
        shares.remove();
      } else {
        step(shares, false);
      }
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
    backlog.end(placement.fleet(), placement.changed(), isComplete);
    return new Pass(
        applicants.values().stream().map(Applicant::turn).toList(), !isComplete && blocker == null);
  }

  private PriorityQueue<ShareCursor> cursors(ShareCursor.Search search) {
    PriorityQueue<ShareCursor> cursors =
        new PriorityQueue<>(
            Comparator.comparing(
                    (ShareCursor each) -> each.current().job.entitlement(), Entitlement.BY_RANK)
                .reversed()
                .thenComparingDouble(each ->
                    view.pastUsage()
                            .with(each.current().job.share(), each.used())
                            .partOf(view.all())
                        / queue.weight(each.current().job.share()))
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
          case BLOCKED -> !queue.backfill() || takesClaims(share);
          case HOPELESS -> !queue.backfill();
        };
    LaneTree lanes = share.lanes(state);
    return needsTurn
        ? lanes.next(after)
        : lanes.nextFitting(after, placement.openings(), placement.lent());
  }

  /** Without preemption, the jobs behind one that waits for its reservation can get none. */
  private boolean takesClaims(ShareQueue share) {
    boolean areFew = claims.size() < CLAIMS_MAX;
    return view.preempts()
        ? areFew || roomClaims.getOrDefault(share, 0) < SHARE_CLAIMS
        : areFew && !hasWaitingHolder;
  }

  private void step(PriorityQueue<ShareCursor> shares, boolean visitsAll) {
    ShareCursor share = shares.remove();
    Applicant next = share.current();
    applicants.putIfAbsent(next.job.name(), next);
    takeTurn(next, share);
    if (next.why != null && !queue.backfill()) {
      firstOfShare.putIfAbsent(next.job.share(), next.job.name());
    }
    if (next.isDone()) {
      share.advance(visitsAll || next.why == null);
    }
    if (!share.isDone()) {
      shares.add(share);
    }
  }

  /** A job within its share's guarantee waits behind no job of another share. */
  private boolean isBlocked(ShareCursor share) {
    Candidate job = share.current().job;
    return blocker != null
        && (firstOfShare.containsKey(job.share()) || !view.isGuaranteed(job, share.planned()));
  }

  private void takeTurn(Applicant next, ShareCursor share) {
    Candidate job = next.job;
    String first = isBlocked(share) ? blocker : firstOfShare.get(job.share());
    if (first != null) {
      next.why = () -> new WaitReason.Behind(first);
      share.mark(Lane.State.READY);
      return;
    }
    Optional<WaitReason> refusal = view.refusal(job, share.planned());
    if (job.isRestarting()) {
      next.why = () -> new WaitReason.Stopping(job.state().count(JobTask.State.STOPPING));
    } else if (refusal.isPresent()) {
      next.why = refusal::orElseThrow;
      share.mark(Lane.State.READY); // It may start although no instance has changed.

      if (view.holders().contains(job.name())
          || quotaClaims.merge(job.share(), 1, Integer::sum) <= SHARE_CLAIMS) {
        next.claim = Turn.Claim.QUOTA;
      }
    } else if (placement.place(next)) {
      share.use(job.need(), job.together());
    } else if (next.lane.state() != Lane.State.HOPELESS) {
      share.mark(Lane.State.BLOCKED);
      claim(next, share);
    }
    if (next.why != null && refusal.isEmpty() && blocker == null && !queue.backfill()) {
      blocker = job.name();
    }
  }

  private void claim(Applicant next, ShareCursor share) {
    if (view.holders().contains(next.job.name())) {
      next.claim = Turn.Claim.ROOM;
      hasWaitingHolder = true;
    } else if (takesClaims(share.queue()) && view.neverFits(next.job)) {
      share.mark(Lane.State.HOPELESS);
    } else if (takesClaims(share.queue()) && claims.add(next.lane)) {
      roomClaims.merge(share.queue(), 1, Integer::sum);
      next.claim = Turn.Claim.ROOM;
    }
  }
}
