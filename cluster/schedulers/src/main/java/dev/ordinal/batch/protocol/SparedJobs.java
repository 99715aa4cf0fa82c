package dev.ordinal.batch.protocol;

import com.google.common.collect.ImmutableSet;
import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.batch.plan.UnitStatus;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.proto.scheduler.v1.Item;
import dev.ordinal.proto.scheduler.v1.Plan;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says which jobs of its own scheduler an item of one plan must not preempt. */
final class SparedJobs {
  private final ClusterStore store;
  private final StateFeed feed;

  /** Holds the IDs of the jobs that the queue spares, in the order of the plan. */
  private final SequencedSet<String> order = new LinkedHashSet<>();

  /** Holds how many of those each job in the queue spares. */
  private final Map<String, Integer> counts = new HashMap<>();

  private final Map<String, List<String>> tasks = new HashMap<>();

  SparedJobs(ClusterStore store, StateFeed feed, Plan plan) {
    this.store = store;
    this.feed = feed;
    plan.getItemsList().stream()
        .filter(
            item -> item.getAction() == Item.Action.START || item.getAction() == Item.Action.MOVE)
        .forEach(item -> order.add(item.getJob()));
    for (Item item : plan.getItemsList()) {
      if (item.getQueues()) {
        order.addAll(item.getSparesList());
        counts.put(item.getJob(), order.size());
        order.add(item.getJob());
      }
    }
  }

  /** Returns the IDs of their tasks, and of the reservations on which they are starting. */
  Set<String> by(Decision start) {
    Reservations all = ReservationRows.in(store.latest(), feed.cluster());
    Stream<String> jobs =
        start.item().getQueues()
            ? order.stream().limit(counts.getOrDefault(start.id(), 0))
            : feed.units().memory().successorsOf(start.id()).stream();
    ImmutableSet.Builder<String> ids = ImmutableSet.builder();
    jobs.flatMap(id -> feed.units().unit(id).stream())
        .map(UnitStatus::unit)
        .forEach(unit -> {
          ids.addAll(tasks.computeIfAbsent(unit.id(), _ -> tasksOf(unit)));
          all.of(unit.owner()).stream()
              .filter(each -> !each.waits())
              .forEach(each -> ids.add(each.id()));
        });
    return ids.build();
  }

  /** Reads the row again, because this plan may have started the unit. */
  private List<String> tasksOf(JobUnit unit) {
    return JobRows.slice(store.latest(), unit.slice())
        .filter(slice -> slice.job().submittedAt().equals(unit.job().submittedAt()))
        .stream()
        .flatMap(slice ->
            IntStream.range(0, unit.tasks()).mapToObj(rank -> slice.part(unit.number() + rank)))
        .flatMap(part -> Stream.ofNullable(part.task()))
        .toList();
  }
}
