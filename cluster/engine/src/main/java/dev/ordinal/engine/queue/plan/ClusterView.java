package dev.ordinal.engine.queue.plan;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Backfill;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shows a cluster at one moment to the queues. */
public interface ClusterView {
  Moment now();

  /** Returns the instances. Reserved resources count as taken. */
  Fleet instances();

  /** Returns an instance with its reserved resources counted as free. */
  Optional<Instance> unreserved(String instance);

  /** Returns the reservations, and the capacity that they lend to work with a time limit. */
  Backfill backfill();

  default Reservations reservations() {
    return backfill().reservations();
  }

  /** Returns the instance of each reserved slot that the work can use now. */
  List<String> readyFor(WaitingWork work);

  /**
   * Returns the load of a share: the part of the cluster that it uses or has used, divided by its
   * weight. Here and below, {@code planned} is what the share gets by launches that the view lacks.
   */
  double load(String share, Resources planned);

  /** Returns why a pause or a ceiling refuses the work's next start. */
  Optional<WaitReason> refusal(WaitingWork work, Resources planned);

  /** Returns whether the next start may take back a guarantee. */
  boolean isGuaranteed(Shape shape, Resources planned);

  /** Returns whether the cluster's preemption is on. */
  boolean preempts();

  /** Returns whether the work has waited for the cluster's patience, and so may reserve. */
  boolean isOverdue(WaitingWork work);

  /** Returns why the shape would not fit even if nothing ran. */
  Optional<WaitReason> neverFits(Shape shape);

  /** Returns the instances as they would be without any task. */
  List<Instance> emptied();

  /** Returns the instances as they would be with only their services and daemons. */
  List<Instance> vacated();

  /** Returns how often the definition with this ARN has failed lately, by instance. */
  Map<String, Integer> failures(String definition);

  /** Returns the heads that the schedulers have published. */
  PublishedHeads heads();
}
