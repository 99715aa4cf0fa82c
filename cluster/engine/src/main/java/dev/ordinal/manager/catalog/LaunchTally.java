package dev.ordinal.manager.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Conflict;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.SchedulerFigures;
import dev.ordinal.manager.model.Task;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Adds up the figures that a scheduler publishes in its row. It is thread-safe. */
@Internal
public final class LaunchTally {
  /** The number of refused tasks that are remembered, to recognise retries. */
  private static final int REFUSED_MAX = 10_000;

  /** How many instances are reported: those with the most conflicts. */
  private static final int INSTANCES_MAX = 10;

  /** How many instances are counted; those with few conflicts are dropped first. */
  private static final int COUNTED_MAX = 10_000;

  /** How many of the last refusals are reported. */
  private static final int LOSSES_MAX = 32;

  private final Deque<SchedulerFigures.Loss> losses = new ArrayDeque<>();
  private final Moment since;
  private final SortedMap<Conflict, Long> conflicts = new TreeMap<>();
  private final Cache<String, Long> instances =
      Caffeine.newBuilder().maximumSize(COUNTED_MAX).executor(Runnable::run).build();
  private final Cache<String, Conflict> refused =
      Caffeine.newBuilder().maximumSize(REFUSED_MAX).executor(Runnable::run).build();
  private long attempts;
  private long placed;
  private long retries;
  private long decisions;
  private long ageSum;
  private long ageMax;

  /** Null after a change. */
  private @Nullable SchedulerFigures figures;

  LaunchTally(InstantSource clock) {
    this.since = new Moment(clock.millis());
  }

  /**
   * The result of one transaction with launches.
   *
   * @param attempted the tasks that it tried to start
   * @param age how many order IDs its plan was behind; empty if the store has not judged it
   * @param losses the rows that refused it
   */
  public record Attempt(
      List<Task> attempted,
      int placed,
      OptionalLong age,
      List<Refused> refused,
      List<SchedulerFigures.Loss> losses) {}

  /** A task that the store has refused. */
  public record Refused(Task task, Conflict conflict) {}

  public synchronized void add(Attempt attempt) {
    figures = null;
    attempts += attempt.attempted().size();
    placed += attempt.placed();
    for (Task task : attempt.attempted()) {
      if (refused.asMap().remove(task.taskArn()) != null) {
        retries++;
      }
    }
    attempt.age().ifPresent(this::addAge);
    attempt.refused().forEach(this::addRefusal);
    losses.addAll(attempt.losses());
    while (losses.size() > LOSSES_MAX) {
      losses.removeFirst();
    }
  }

  private void addAge(long age) {
    decisions++;
    ageSum += age;
    ageMax = Math.max(ageMax, age);
  }

  private void addRefusal(Refused one) {
    refused.put(one.task().taskArn(), one.conflict());
    conflicts.merge(one.conflict(), 1L, Long::sum);
    instances.asMap().merge(one.task().instanceId(), 1L, Long::sum);
  }

  synchronized SchedulerFigures figures(String scheduler, @Nullable String cluster) {
    if (figures == null
        || !figures.scheduler().equals(scheduler)
        || !Objects.equals(figures.cluster(), cluster)) {
      figures = sum(scheduler, cluster);
    }
    return figures;
  }

  private SchedulerFigures sum(String scheduler, @Nullable String cluster) {
    SortedMap<String, Long> worst = new TreeMap<>();
    instances.asMap().entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(INSTANCES_MAX)
        .forEach(each -> worst.put(each.getKey(), each.getValue()));
    return new SchedulerFigures(
        scheduler,
        since,
        new SchedulerFigures.Tasks(attempts, placed, retries),
        new SchedulerFigures.Views(decisions, ageSum, ageMax),
        conflicts,
        worst,
        cluster,
        List.copyOf(losses));
  }
}
