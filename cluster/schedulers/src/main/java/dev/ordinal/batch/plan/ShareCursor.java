package dev.ordinal.batch.plan;

import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Need;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** Goes through the jobs of a share in their order during one pass, by merging its lanes. */
final class ShareCursor {
  private final ShareQueue share;

  /** The next job of each lane that has been entered, and of the next lane in each state. */
  private final PriorityQueue<Applicant> ahead =
      new PriorityQueue<>(Comparator.comparing(each -> each.job, Candidate.ORDER));

  /** The state in whose tree the lane of such a job was found. */
  private final Map<Applicant, Lane.State> foundIn = new HashMap<>();

  private final Search search;
  private final Resources used;
  private Resources planned = Resources.NONE;

  /** Finds the next lane that is worth a turn. */
  interface Search {
    @Nullable Lane next(ShareQueue share, Lane.State state, @Nullable Candidate after);
  }

  ShareCursor(ShareQueue share, Resources used, Search search) {
    this.share = share;
    this.used = used;
    this.search = search;
    for (Lane.State state : Lane.State.values()) {
      find(state, null);
    }
  }

  private void find(Lane.State state, @Nullable Candidate after) {
    Lane lane = search.next(share, state, after);
    if (lane != null) {
      Applicant first = new Applicant(lane.head(), lane);
      ahead.add(first);
      foundIn.put(first, state);
    }
  }

  ShareQueue queue() {
    return share;
  }

  boolean isDone() {
    return ahead.isEmpty();
  }

  Applicant current() {
    return ahead.element();
  }

  /**
   * Goes to the next job.
   *
   * @param staysInLane false: the rest of the current job's lane is skipped
   */
  void advance(boolean staysInLane) {
    Applicant done = ahead.remove();
    Candidate next = staysInLane ? done.lane.jobs().higher(done.job) : null;
    if (next != null) {
      ahead.add(new Applicant(next, done.lane));
    }
    Lane.State state = foundIn.remove(done);
    if (state != null) {
      find(state, done.job);
    }
  }

  /** Records what the turn of the current job has shown about its lane. */
  void mark(Lane.State state) {
    share.move(current().lane, state);
  }

  /** What the share uses, with the tasks of this pass. */
  Resources used() {
    return used.plus(planned);
  }

  /** Only the tasks of this pass. */
  Resources planned() {
    return planned;
  }

  void use(Need need, int tasks) {
    planned = planned.plus(Resources.of(need).times(tasks));
  }
}
