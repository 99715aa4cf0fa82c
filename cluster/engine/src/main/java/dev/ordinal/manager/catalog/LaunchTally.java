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

  LaunchTally(InstantSource clock) {
    this.since = new Moment(clock.millis());
  }

  synchronized void count(LaunchTransaction transaction, Outcome outcome) {
    List<Launch> launches = transaction.launches();
    if (launches.isEmpty()) {
      return;
    }
    long seen = transaction.seen().order();
    List<ItemWrites.Part> parts = transaction.parts();
    attempts += launches.size();
    for (Launch launch : launches) {
      if (refused.asMap().remove(launch.task().taskArn()) != null) {
        retries++;
      }
    }
    switch (outcome) {
      case Outcome.Committed committed -> {
        judged(committed.order().value() - 1 - seen);
        for (int i = 0; i < parts.size(); i++) {
          placed += committed.groups().get(i).isAccepted() ? parts.get(i).launches().size() : 0;
        }
        refused(parts, committed.groups(), committed.order().value() - 1);
      }
      case Outcome.Refused(List<GroupOutcome> groups, var current) -> {
        judged(current.value() - seen);
        refused(parts, groups, current.value());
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

  private void refused(List<ItemWrites.Part> parts, List<GroupOutcome> groups, long validatedAt) {
    for (int i = 0; i < groups.size(); i++) {
      List<Launch> launches = parts.get(i).launches();
      if (groups.get(i) instanceof GroupOutcome.Refused(var refusal)
          && !launches.isEmpty()
          && !isOfPremise(refusal)) {
        refused(culprit(launches, refusal), Launch.conflict(refusal));
        lost(refusal, validatedAt);
      }
    }
  }

  /** A scheduler's own reads are no conflict about an instance. */
  private static boolean isOfPremise(Refusal refusal) {
    Key key = refusal.range() == null ? refusal.key() : refusal.range().start();
    return refusal.isConflict() && key != null && !Keys.INSTANCES.has(key) && !Keys.PLACED.has(key);
  }

  /** The launch of a group whose instance the refusal names, or else the first. */
  private static Launch culprit(List<Launch> launches, Refusal refusal) {
    List<String> names = refusal.key() == null ? List.of() : Keys.parts(refusal.key());
    return launches.stream()
        .filter(launch -> names.contains(launch.task().instanceId()))
        .findFirst()
        .orElse(launches.getFirst());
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
