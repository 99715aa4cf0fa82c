package dev.ordinal.batch.plan;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Backfill;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.usage.DecayedUsage;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Fleet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Shows a cluster to the queue's planner. */
public interface ClusterView {
  /** Returns the instances. Reserved resources count as taken. */
  Fleet instances();

  /** Returns the total of all instances, free or not. */
  Resources all();

  /** Returns what the shares have used, if the queue orders them by that. */
  DecayedUsage pastUsage();

  /** Returns the names of the jobs that have a reservation. */
  Set<String> holders();

  /** Returns the instance of each reserved slot that a holder can use now. */
  List<String> readyFor(Candidate job);

  /** Counts the instances on which others have reservations. */
  int reservedAgainst(Candidate job);

  Moment now();

  /** Returns the reserved room that jobs with time limits may use. */
  Backfill backfill();

  /**
   * Returns whether the job's next start may take back a guarantee.
   *
   * @param planned what this pass has given to its share
   */
  boolean isGuaranteed(Candidate job, Resources planned);

  /** Returns whether jobs may preempt. */
  boolean preempts();

  /** Returns whether the job would not fit even if nothing ran. */
  boolean neverFits(Candidate job);

  /**
   * Returns why a pause or a ceiling refuses the job's next start.
   *
   * @param planned what this pass has given to its share
   */
  Optional<WaitReason> refusal(Candidate job, Resources planned);

  /** Returns how often the definition with this ARN has failed lately, by instance. */
  Map<String, Integer> failures(String definition);
}
