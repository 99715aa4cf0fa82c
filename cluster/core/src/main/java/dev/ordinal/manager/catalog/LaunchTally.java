package dev.ordinal.manager.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Refusal;
import dev.ordinal.manager.model.Conflict;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.SchedulerFigures;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts the results of launches. Thread-safe. */
final class LaunchTally {
  /** The number of refused tasks that are remembered, to recognise retries. */
  private static final int REFUSED_MAX = 10_000;

  /** How many instances are reported: those with the most conflicts. */
  private static final int INSTANCES_MAX = 10;

  /** How many instances are counted; those with few conflicts are dropped first. */
  private static final int COUNTED_MAX = 10_000;

  /** How many of the last refusals are reported. */
  private static final int LOSSES_MAX = 32;

  private final Deque<SchedulerFigures.Loss> losses = new ArrayDeque<>();
  private final Moment since = new Moment(InstantSource.system().millis());
  private final SortedMap<Conflict, Long> conflicts = new TreeMap<>();
  private final Cache<String, Long> instances =
      Caffeine.newBuilder().maximumSize(COUNTED_MAX).build();
  private final Cache<String, Conflict> refused =
      Caffeine.newBuilder().maximumSize(REFUSED_MAX).build();
  private long attempts;
  private long placed;
  private long retries;
  private long decisions;
  private long ageSum;
  private long ageMax;

  /**
   * @param seen the order ID of the state that the decision is based on
   * @param before the number of groups in the transaction before these launches; others may follow
   */
  synchronized void count(long seen, int before, List<Launch> launches, Outcome outcome) {
    attempts += launches.size();
    for (Launch launch : launches) {
      if (refused.asMap().remove(launch.task().taskArn()) != null) {
        retries++;
      }
    }
    switch (outcome) {
      case Outcome.Committed committed -> {
        judged(committed.order().value() - 1 - seen);
        placed +=
            committed.groups().stream()
                .skip(before)
                .limit(launches.size())
                .filter(GroupOutcome::isAccepted)
                .count();
        refused(launches, before, committed.groups(), committed.order().value() - 1);
      }
      case Outcome.Refused(List<GroupOutcome> groups, var current) -> {
        judged(current.value() - seen);
        refused(launches, before, groups, current.value());
      }
      case Outcome.TooOld(_, var current) -> {
        judged(current.value() - seen);
        launches.forEach(launch -> refused(launch, Conflict.AGE));
      }
      case Outcome.OutOfRange _,
          Outcome.Invalid _,
          Outcome.NotAccepted _,
          Outcome.Unknown _ -> {} // No conflict.
    }
  }

  private void judged(long age) {
    decisions++;
    ageSum += age;
    ageMax = Math.max(ageMax, age);
  }

  private void refused(
      List<Launch> launches, int before, List<GroupOutcome> groups, long validatedAt) {
    for (int i = 0; i < Math.min(groups.size() - before, launches.size()); i++) {
      if (groups.get(before + i) instanceof GroupOutcome.Refused(var refusal)) {
        refused(launches.get(i), Launch.conflict(refusal));
        lost(refusal, validatedAt);
      }
    }
  }

  private void lost(Refusal refusal, long validatedAt) {
    Key key = refusal.key();
    long order = refusal.order().equals(OrderId.NONE) ? validatedAt : refusal.order().value();
    losses.addLast(
        new SchedulerFigures.Loss(key == null ? "" : key.text(), Launch.conflict(refusal), order));
    if (losses.size() > LOSSES_MAX) {
      losses.removeFirst();
    }
  }

  private void refused(Launch launch, Conflict conflict) {
    refused.put(launch.task().taskArn(), conflict);
    conflicts.merge(conflict, 1L, Long::sum);
    instances.asMap().merge(launch.task().instanceId(), 1L, Long::sum);
  }

  synchronized SchedulerFigures figures(String scheduler, @Nullable String cluster) {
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
