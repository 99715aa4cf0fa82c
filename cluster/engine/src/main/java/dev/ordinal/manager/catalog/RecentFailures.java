package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.attempt.EndCause;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * Where the tasks of each definition have failed lately, in one cluster. It is immutable.
 *
 * <p>It is a hint for placement and preemption. A new mirror reads tasks in the order of their IDs,
 * so it may count failures that a later success has cleared in other mirrors.
 */
@Internal
public final class RecentFailures {
  static final RecentFailures NONE = new RecentFailures(TreePMap.empty(), FailureStreaks.NONE);

  /** Longer than the longest pause between two starts of a service. */
  private static final long REMEMBERED_MILLIS = 1_800_000;

  /** A later error says little about the instance. */
  private static final long EARLY_MILLIS = 600_000;

  /** A service's task that ends sooner has failed, whatever its exit code. */
  private static final long BEGUN_MILLIS = 10_000;

  /** A start that fails after this long counts twice, as another attempt is costly. */
  private static final long HUNG_MILLIS = 60_000;

  /** For one definition. It bounds the cost of a definition that fails everywhere. */
  private static final int FAILURES_MAX = 128;

  /** By the ARN of the definition, the newest first. No list is empty. */
  private final TreePMap<String, List<Failure>> failures;

  private final FailureStreaks streaks;

  private record Failure(String task, String instance, long millis, int weight) {}

  private RecentFailures(TreePMap<String, List<Failure>> failures, FailureStreaks streaks) {
    this.streaks = streaks;
    this.failures = failures;
  }

  /** Only the catalog of a mirror knows any. */
  public static RecentFailures in(Catalog seen, String cluster) {
    return seen instanceof IndexedCatalog indexed ? indexed.index(cluster).failures() : NONE;
  }

  /** How often the definition with this ARN has failed, by the ID of the instance. */
  public Map<String, Integer> count(String definition, Moment now) {
    List<Failure> known = of(definition);
    if (known.isEmpty()) {
      return Map.of();
    }
    Map<String, Integer> counts = new HashMap<>();
    known.stream()
        .takeWhile(each -> now.millis() - each.millis < REMEMBERED_MILLIS)
        .forEach(each -> counts.merge(each.instance, each.weight, Integer::sum));
    return Collections.unmodifiableMap(counts);
  }

  /** Returns whether these tasks keep failing, and none of them runs well. */
  public static boolean keepsFailing(
      Catalog seen, Touched.Name group, String definition, String share, Moment now) {
    return in(seen, group.cluster()).streaks.keepsFailing(definition, group.name(), share, now)
        && seen.liveTasksFrom(group.cluster(), group.name(), "")
            .filter(task -> task.entitlement().share().equals(share))
            .noneMatch(task ->
                task.taskDefinitionArn().equals(definition) && hasLasted(task, now.millis()));
  }

  private static boolean hasLasted(Task task, long untilMillis) {
    Moment start = task.progress().startedAt();
    return start != null && untilMillis - start.millis() >= EARLY_MILLIS;
  }

  /** Adds a stopped task. It asks for the {@code whole} task only if that can change anything. */
  RecentFailures with(TaskHead head, Supplier<Task> whole, Catalog seen) {
    String definition = head.taskDefinitionArn();
    return definition != null
            && (head.mayHaveFailed()
                || failures.containsKey(definition)
                || streaks.has(definition, head.group()))
        ? with(whole.get(), seen)
        : this;
  }

  private RecentFailures with(Task task, Catalog seen) {
    AttemptEnd end = AttemptEnd.of(task, _ -> Charges.definition(seen, task));
    return new RecentFailures(failures, streaksWith(task, end)).with(task, end.isSuccess());
  }

  private FailureStreaks streaksWith(Task task, AttemptEnd end) {
    if (hasFailed(task, end.isSuccess())) {
      return end.cause() == EndCause.MACHINE ? streaks : streaks.withFailure(task);
    }
    return end.isSuccess() || hasLasted(task, task.stoppedMillis())
        ? streaks.withSuccess(task)
        : streaks;
  }

  private RecentFailures with(Task task, boolean hasSucceeded) {
    String definition = task.taskDefinitionArn();
    String instance = task.instanceId();
    long end = task.stoppedMillis();
    if (hasFailed(task, hasSucceeded)) {
      boolean hasHung =
          task.progress().startedAt() == null && end - task.createdAt().millis() > HUNG_MILLIS;
      Failure failure = new Failure(task.id(), instance, end, hasHung ? 2 : 1);
      return replace(
          definition,
          Stream.concat(Stream.of(failure), of(definition).stream())
              .sorted(Comparator.comparingLong(Failure::millis).reversed())
              .limit(FAILURES_MAX)
              .toList());
    }
    return hasSucceeded
        ? drop(definition, each -> each.instance.equals(instance) && each.millis <= end)
        : this;
  }

  /** Forgets a task whose row was deleted or replaced. */
  RecentFailures without(String id, TaskHead head) {
    String definition = head.taskDefinitionArn();
    return definition == null || !head.mayHaveFailed()
        ? this
        : new RecentFailures(failures, streaks.without(id, definition, head.group()))
            .drop(definition, each -> each.task.equals(id));
  }

  private static boolean hasFailed(Task task, boolean hasSucceeded) {
    Moment start = task.progress().startedAt();
    if (!task.progress().hasEndedByItself()) {
      return task.progress().hasFailedChecks();
    } else if (start == null) {
      return true;
    }
    long ranMillis = task.stoppedMillis() - start.millis();
    return hasSucceeded
        ? task.group().startsWith(Service.GROUP) && ranMillis < BEGUN_MILLIS
        : ranMillis < EARLY_MILLIS;
  }

  private List<Failure> of(String definition) {
    return failures.getOrDefault(definition, List.of());
  }

  private RecentFailures drop(String definition, Predicate<Failure> which) {
    return replace(definition, of(definition).stream().filter(which.negate()).toList());
  }

  private RecentFailures replace(String definition, List<Failure> next) {
    return new RecentFailures(
        next.isEmpty() ? failures.minus(definition) : failures.plus(definition, next), streaks);
  }
}
