package dev.ordinal.manager.history;

import dev.ordinal.manager.catalog.EndedTask;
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

/** Chooses the stopped tasks that stay in memory. They may come in any order. For one thread. */
final class RecentEnds {
  /**
   * The tasks that stay of each kind. Failures and preemptions are kinds of their own, as they
   * guide placement.
   */
  static final int KEPT = 1_000;

  /** The tasks that stay of the groups that users name. Their programs may not read the archive. */
  private static final int KEPT_OF_OTHER_GROUPS = 100_000;

  /** The programs that start the tasks of these groups read the archive. */
  private static final List<String> OWN_GROUPS =
      List.of(JobWorkloads.GROUP, Entitlement.KIT_GROUP, "family:", "task:");

  /** Whoever waits for an end mostly finds it in the mirror. */
  private static final Duration AGE_MIN = Duration.ofSeconds(10);

  /** A service numbers its tasks within an hour, and backs off by their failures. */
  private static final Duration SERVICE_AGE_MIN = Duration.ofHours(2);

  private final Moment now;
  private final Map<EndedTask.Ending, PriorityQueue<EndedTask>> byEnding =
      new EnumMap<>(EndedTask.Ending.class);
  private final PriorityQueue<EndedTask> ofServices = oldestFirst();
  private final PriorityQueue<EndedTask> ofOtherGroups = oldestFirst();

  RecentEnds(Moment now) {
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
    } else if (OWN_GROUPS.stream().noneMatch(task.group()::startsWith)) {
      return offer(task, ofOtherGroups, KEPT_OF_OTHER_GROUPS, AGE_MIN);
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
