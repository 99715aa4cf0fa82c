package dev.ordinal.batch.plan;

import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Fleet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the queue's planner asks about a cluster. */
public interface ClusterView {
  /** Reserved room counts as taken. */
  Fleet instances();

  /** The total of all instances, free or not. */
  Resources all();

  /** The names of the jobs that have a reservation. */
  Set<String> holders();

  /** The instance of each reserved slot that a holder can use now. */
  List<String> readyFor(Candidate job);

  /** The number of instances on which others have reserved room. */
  int reservedAgainst(Candidate job);

  /** Whether jobs may preempt. */
  boolean preempts();

  /** Whether the job would not fit even if nothing ran. */
  boolean neverFits(Candidate job);

  /**
   * Why a pause or a ceiling refuses the job's next start.
   *
   * @param planned what this pass has given to its share
   */
  Optional<WaitReason> refusal(Candidate job, Resources planned);

  /** How often the definition with this ARN has failed lately, by instance. */
  Map<String, Integer> failures(String definition);
}
