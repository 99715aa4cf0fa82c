package dev.ordinal.manager.history;

import dev.ordinal.manager.catalog.EndedTask;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.workload.JobWorkloads;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;

/** Chooses the stopped tasks that stay in memory. They may come in any order. For one thread. */
final class RecentEnds {
  /**
   * So many of each kind stay. Failures and preemptions are kinds of their own, as they guide
   * placement.
   */
  static final int KEPT = 1_000;

  /** So many stay of the schedulers that are not {@link ArchiveAware}. */
  private static final int KEPT_FOR_OLD_SCHEDULERS = 100_000;

  /** Any other group may belong to a scheduler of a user. */
  private static final List<String> OWN_GROUPS = List.of(JobWorkloads.GROUP, "family:", "task:");

  /** Whoever waits for an end mostly finds it in the mirror. */
  private static final Duration AGE_MIN = Duration.ofSeconds(10);

  /** A service numbers its tasks within an hour, and backs off by their failures. */
  private static final Duration SERVICE_AGE_MIN = Duration.ofHours(2);

  private final Set<Touched.Name> aware;
  private final Moment now;
  private final Map<EndedTask.Ending, PriorityQueue<EndedTask>> byEnding =
      new EnumMap<>(EndedTask.Ending.class);
  private final PriorityQueue<EndedTask> ofServices = oldestFirst();
  private final PriorityQueue<EndedTask> ofOldSchedulers = oldestFirst();

  RecentEnds(Set<Touched.Name> aware, Moment now) {
    this.aware = aware;
    this.now = now;
  }

  private static PriorityQueue<EndedTask> oldestFirst() {
    return new PriorityQueue<>(
        Comparator.comparingLong(EndedTask::endMillis).thenComparing(EndedTask::id));
  }

  /** Adds a task, and returns the one that leaves memory for it, if any. */
  Optional<EndedTask> offer(EndedTask task) {
    Entitlement owner = Entitlement.ofGroup(task.group());
    if (owner.equals(Entitlement.OF_DAEMON)) {
      return Optional.empty(); // Blox derives an ID from all earlier tasks of the instance.
    } else if (owner.equals(Entitlement.OF_SERVICE)) {
      return offer(task, ofServices, KEPT, SERVICE_AGE_MIN);
    } else if (OWN_GROUPS.stream().noneMatch(task.group()::startsWith)
        && !aware.contains(new Touched.Name(task.cluster(), task.group()))) {
      return offer(task, ofOldSchedulers, KEPT_FOR_OLD_SCHEDULERS, AGE_MIN);
    }
    return offer(task, byEnding.computeIfAbsent(task.ending(), _ -> oldestFirst()), KEPT, AGE_MIN);
  }

  private Optional<EndedTask> offer(
      EndedTask task, PriorityQueue<EndedTask> kept, int keptMax, Duration ageMin) {
    kept.add(task);
    return kept.size() <= keptMax
        ? Optional.empty()
        : Optional.of(kept.remove())
            .filter(oldest -> now.millis() - oldest.endMillis() >= ageMin.toMillis());
  }
}
