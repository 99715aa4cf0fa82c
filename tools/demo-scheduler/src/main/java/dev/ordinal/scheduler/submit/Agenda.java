package dev.ordinal.scheduler.submit;

import dev.ordinal.client.OrderId;
import dev.ordinal.scheduler.cluster.PendingTask;
import dev.ordinal.scheduler.placement.Explanation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** A scheduler's work queue. Each task is in it at most once. */
final class Agenda {
  /** In order; bundles that must be replanned go to the front. */
  private final Deque<Bundle> pending = new ArrayDeque<>();

  /** Refused bundles, until the mirror has the commit that they conflicted with. */
  private final List<Bundle> waiting = new ArrayList<>();

  /** Tasks that fitted nowhere while pending plans, which may still fail, held resources. */
  private final Deque<Doubtful> doubtful = new ArrayDeque<>();

  /**
   * A task that may be unplaceable.
   *
   * @param bundle with only this task
   * @param explanation why it fitted nowhere at that moment
   */
  record Doubtful(Bundle bundle, Explanation explanation) {
    PendingTask task() {
      return bundle.tasks().getFirst();
    }
  }

  Agenda(List<PendingTask> tasks, int batch) {
    pending.addAll(Bundle.of(tasks, batch));
  }

  boolean isEmpty() {
    return pending.isEmpty() && waiting.isEmpty() && doubtful.isEmpty();
  }

  /** Takes the next bundle to propose: first refused ones that are ready, then new ones. */
  Optional<Bundle> next(OrderId known) {
    for (Iterator<Bundle> bundles = waiting.iterator(); bundles.hasNext(); ) {
      Bundle bundle = bundles.next();
      if (!known.isBefore(bundle.readyAt())) {
        bundles.remove();
        return Optional.of(bundle);
      }
    }
    return Optional.ofNullable(pending.poll());
  }

  /** Takes the next doubtful task. Call it only when nothing else is left to do. */
  Optional<Doubtful> nextDoubtful() {
    return pending.isEmpty() && waiting.isEmpty()
        ? Optional.ofNullable(doubtful.poll())
        : Optional.empty();
  }

  /** Comes next, before everything else that is new. */
  void putFirst(List<Bundle> bundles) {
    bundles.reversed().forEach(pending::addFirst);
  }

  void putWaiting(Bundle bundle) {
    waiting.add(bundle);
  }

  void putDoubtful(Doubtful task) {
    doubtful.add(task);
  }
}
