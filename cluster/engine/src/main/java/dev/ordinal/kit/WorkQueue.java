package dev.ordinal.kit;

import dev.ordinal.kit.Reconciler.Revisit;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.QueueHeadRows;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Reconciles the items that are due: those that changes affect, those whose timer has run out, and
 * one after the other for the {@link SafetyNet}. An item rests in proportion to the processor time
 * that it took, so a storm of changes is handled in few steps. For one thread.
 */
final class WorkQueue {
  /** An item that changes all the time takes a fifth of a core. */
  private static final int REST_FACTOR = 4;

  private static final long REST_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  /** An item that has waited for long takes half a percent of a core. */
  private static final int TIMER_FACTOR = 200;

  private static final long TIMER_NANOS_MIN = Duration.ofSeconds(1).toNanos();

  /** Timers use no more of one pass, so that they do not delay changed items. */
  private static final long TIMERS_NANOS_A_PASS = Duration.ofMillis(50).toNanos();

  private final Reconciler reconciler;
  private final Supplier<Catalog> latest;
  private final Clocks clocks;
  private final long timerNanosMax;
  private final SafetyNet net;
  private final Set<Name> changed = new LinkedHashSet<>();

  /** When the rest of each item ends. */
  private final Map<Name, Long> resting = new HashMap<>();

  /** The items that must be revisited, the one reconciled longest ago first. */
  private final Map<Name, Unsettled> unsettled = new LinkedHashMap<>();

  /**
   * Sources of nanoseconds.
   *
   * @param elapsed as {@link System#nanoTime}
   * @param processor the processor time of the calling thread
   */
  record Clocks(LongSupplier elapsed, LongSupplier processor) {}

  /**
   * An item that must be revisited.
   *
   * @param shares remember how long its work has been left to other copies
   * @param pauseNanos the time between {@code sinceNanos} and the end of its timer
   */
  private record Unsettled(Revisit revisit, Shares shares, long sinceNanos, long pauseNanos) {
    boolean isTimed() {
      return revisit != Revisit.WITH_INSTANCES;
    }

    long leftNanos(long now) {
      return isTimed() ? sinceNanos + pauseNanos - now : Long.MAX_VALUE;
    }
  }

  WorkQueue(Reconciler reconciler, Supplier<Catalog> latest, Clocks clocks) {
    this.reconciler = reconciler;
    this.latest = latest;
    this.clocks = clocks;
    this.timerNanosMax = reconciler.pauseMax().toNanos();
    if (timerNanosMax < TIMER_NANOS_MIN) {
      throw new IllegalArgumentException("pauseMax is at least 1 s, was " + reconciler.pauseMax());
    }
    this.net = new SafetyNet(() -> reconciler.all(latest.get()), now());
  }

  /** Makes every item due. */
  void addAll() {
    changed.addAll(reconciler.all(latest.get()));
    addUnsettled();
  }

  /** Makes the items due that wait, as some of their work may have passed to this copy. */
  void addUnsettled() {
    changed.addAll(unsettled.keySet());
  }

  /** Makes the items due that these transactions affect, or that wait for what they did. */
  void add(List<Touched> changes) {
    if (changes.isEmpty()) {
      return;
    } else if (changes.stream().anyMatch(Touched::everything)) {
      addAll();
      return;
    }
    Catalog seen = latest.get();
    Set<String> withInstances = new HashSet<>();
    Set<String> withRoom = new HashSet<>();
    for (Touched change : changes) {
      changed.addAll(reconciler.affected(seen, change));
      change.instances().forEach(instance -> withInstances.add(instance.cluster()));
      withInstances.addAll(Sharing.changedIn(change));
      QueueHeadRows.changedIn(change).forEach(withRoom::add);
      change.freed().forEach(instance -> withRoom.add(instance.cluster()));
    }
    unsettled.forEach((item, state) -> {
      if (state.revisit() == Revisit.NEXT
          || withInstances.contains(item.cluster())
          || (state.revisit() == Revisit.SOON && withRoom.contains(item.cluster()))) {
        changed.add(item);
      }
    });
  }

  /**
   * Reconciles what is due.
   *
   * @param renewal turns an item's last shares into those of this pass
   */
  void pass(UnaryOperator<Shares> renewal) {
    long begun = now();
    resting.values().removeIf(until -> until - begun <= 0);
    for (Name item : changed.stream().filter(each -> !resting.containsKey(each)).toList()) {
      reconcile(item, renewal);
    }
    long timed = now();
    List<Name> expired =
        unsettled.entrySet().stream()
            .filter(each -> each.getValue().leftNanos(begun) <= 0)
            .map(Map.Entry::getKey)
            .toList();
    for (int i = 0; i < expired.size() && now() - timed < TIMERS_NANOS_A_PASS; i++) {
      reconcile(expired.get(i), renewal);
    }
    if (net.leftNanos(now()) <= 0) {
      long used = clocks.processor().getAsLong();
      net.next(now()).ifPresent(item -> reconcile(item, renewal));
      net.charge(clocks.processor().getAsLong() - used, now());
    }
  }

  private void reconcile(Name item, UnaryOperator<Shares> renewal) {
    boolean wasChanged = changed.remove(item);
    Unsettled before = unsettled.remove(item);
    Shares shares = renewal.apply(before == null ? Shares.ALL : before.shares());
    long used = clocks.processor().getAsLong();
    Revisit revisit = Revisit.SOON;
    try {
      revisit = reconciler.reconcile(latest.get(), item, shares);
    } catch (Exception failure) {
      ReconcileLoop.failed("item", item.cluster() + "/" + item.name(), failure);
    }
    long cost = clocks.processor().getAsLong() - used;
    long now = now();
    if (revisit != Revisit.NEXT) {
      resting.put(item, now + Math.min(REST_NANOS_MAX, cost * REST_FACTOR));
    }
    if (revisit != Revisit.NEVER) {
      long longest =
          wasChanged || before == null
              ? TIMER_NANOS_MIN
              : Math.min(timerNanosMax, 2 * before.pauseNanos());
      long pause = Math.clamp(cost * TIMER_FACTOR, TIMER_NANOS_MIN, longest);
      unsettled.put(item, new Unsettled(revisit, shares, now, pause));
    }
  }

  /** The time until an item is due, unless another change comes first; may be negative. */
  long leftNanos() {
    long now = now();
    long left = net.leftNanos(now);
    for (Name item : changed) {
      left = Math.min(left, resting.getOrDefault(item, now) - now);
    }
    for (Unsettled state : unsettled.values()) {
      left = Math.min(left, state.leftNanos(now));
    }
    return left;
  }

  private long now() {
    return clocks.elapsed().getAsLong();
  }
}
