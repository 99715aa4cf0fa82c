package dev.ordinal.kit;

import dev.ordinal.engine.Engine;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.queue.Dispatcher;
import dev.ordinal.engine.queue.plan.Arrival;
import dev.ordinal.engine.queue.plan.QueueHead;
import dev.ordinal.engine.queue.plan.QueueSpec;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.Turn;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.ReservationWrites;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Reservations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Gives the blocked wishes of a policy to the {@link Dispatcher}, and remembers since when they
 * wait. For one thread.
 */
final class WishQueue {
  private final Engine engine;
  private final String cluster;
  private final QueueSpec spec;
  private final Dispatcher dispatcher;

  /** Holds the time at which each open wish was submitted or first seen, by name. */
  private Map<String, Moment> firstSeen = Map.of();

  /** Holds the place of each open wish among all waiting work, by name. */
  private Map<String, Arrival> arrivals = Map.of();

  private Set<String> holders = Set.of();
  private final List<Turn> blocked = new ArrayList<>();
  private final Map<String, Wish.Run> byOwner = new HashMap<>();

  WishQueue(Engine engine, Scheduler.Identity self) {
    this.engine = engine;
    this.cluster = self.cluster();
    this.spec = QueueSpec.of(self.name(), self.group() + "/");
    this.dispatcher = engine.dispatcher(cluster, self.name());
  }

  /** Returns the owner of a wish's reservations. */
  String owner(String wish) {
    return spec.ownerPrefix() + wish;
  }

  /** Begins a pass, and releases the reservations of all wishes but the {@code open} ones. */
  void begin(List<Wish.Run> open, List<WaitingTask> submitted, Shares shares) {
    blocked.clear();
    byOwner.clear();
    noteArrivals(open, submitted);
    Reservations all = ReservationRows.in(engine.store().latest(), cluster);
    holders = spec.holders(all);
    ReservationWrites.deleteAll(
        engine.store(),
        cluster,
        holders.stream()
            .filter(owner -> !arrivals.containsKey(owner.substring(spec.ownerPrefix().length())))
            .filter(shares::has)
            .flatMap(owner -> all.of(owner).stream())
            .toList());
  }

  /**
   * A policy keeps its own order, so a wish counts as at least as old as all that it puts later.
   */
  private void noteArrivals(List<Wish.Run> open, List<WaitingTask> submitted) {
    Map<String, Moment> known = new HashMap<>(firstSeen);
    submitted.forEach(
        each -> known.put(each.name(), new Moment(each.submittedAt().toEpochMilli())));
    firstSeen = HashMap.newHashMap(open.size());
    arrivals = HashMap.newHashMap(open.size());
    Moment now = new Moment(engine.clock().millis());
    Arrival oldest = null;
    for (Wish.Run wish : open.reversed()) {
      Moment since = known.getOrDefault(wish.name(), now);
      oldest =
          oldest == null || since.millis() < oldest.since().millis() ? Arrival.at(since) : oldest;
      firstSeen.put(wish.name(), since);
      arrivals.put(wish.name(), oldest);
    }
  }

  Arrival arrival(Wish.Run wish) {
    return Objects.requireNonNull(arrivals.get(wish.name()));
  }

  boolean holds(Wish.Run wish) {
    return !holders.isEmpty() && holders.contains(owner(wish.name()));
  }

  /** Notes a wish of which this many tasks cannot start. Call it in the policy's order. */
  void add(Wish.Run wish, Shape shape, int tasks, Turn.Shortage shortage) {
    String owner = owner(wish.name());
    blocked.add(Turn.lacking(shortage, new WaitingWork(owner, shape, tasks, arrival(wish))));
    byOwner.put(owner, wish);
  }

  /** Reserves and preempts for the blocked wishes. Returns whether anything has changed. */
  boolean reserve(Function<Wish.Run, Optional<PreemptionRequest>> requests) {
    return dispatcher.reserve(
        spec, blocked, work -> requests.apply(Objects.requireNonNull(byOwner.get(work.owner()))));
  }

  /** Tells other schedulers of the blocked wishes. */
  void publish() {
    dispatcher.publish(
        QueueHead.of(
            blocked.stream()
                .map(Turn::work)
                .filter(work -> work.shape().declined().size() <= QueueHead.DECLINED_MAX)
                .toList(),
            spec.backfill()));
  }
}
