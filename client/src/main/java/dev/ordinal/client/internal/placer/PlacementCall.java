package dev.ordinal.client.internal.placer;

import com.google.common.primitives.Bytes;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Pool;
import dev.ordinal.client.PoolRefusal;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.client.internal.placer.PlacementAttempt.Purpose;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one call of a {@link Placer}. It decides what to try next, and learns from
 * the store's answers. It has no threads and does no I/O.
 */
final class PlacementCall {
  /** After this many refusals in a row for lack of capacity, it pauses as if nothing fit. */
  private static final int LOST_RACES_MAX = 100;

  private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(50).toNanos();
  private static final long PAUSE_MAX_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * A call that had to try many machines pauses longer, so that it does not keep the store busy.
   */
  private static final long PAUSE_A_REFUSAL_NANOS = Duration.ofMillis(20).toNanos();

  private static final long LONG_PAUSE_MAX_NANOS = Duration.ofSeconds(10).toNanos();

  private enum State {
    /** It plans in the next round. */
    READY,
    /** Nothing fit, but the view may be older than the call. */
    NEEDS_CURRENT_VIEW,
    /** It plans again when a machine improves, or when a pause ends. */
    WAITING,
    /** Something is in the way that the watch does not show. It plans again when a pause ends. */
    PAUSED
  }

  private final List<Task> tasks;
  private final @Nullable Key reservations;
  private final boolean waits;
  private final long deadlineNanos;
  private final Obstacles obstacles = new Obstacles();

  private State state = State.READY;
  private boolean hasCurrentView;
  private int lostRaces;

  /** Whether it still has to check at its deadline that no competitor has placed its tasks. */
  private boolean needsFinalLookup;

  /** Whether the store has refused something since the last pause that only a retry can detect. */
  private boolean isRetryScheduled;

  private long retryAtNanos;
  private long pauseNanos = FIRST_PAUSE_NANOS;

  /** The store's last explanation; null before the first. */
  private @Nullable String refusal;

  /** For each task, the machine that it has reserved. Empty without a reservation. */
  private List<Key> reserved = List.of();

  private @Nullable PlacementResult result;

  PlacementCall(List<Task> tasks, PlacementWait wait, long nowNanos) {
    this.tasks = List.copyOf(tasks);
    long keys = this.tasks.stream().map(Task::key).distinct().count();
    if (keys == 0 || keys < tasks.size()) {
      throw new IllegalArgumentException(
          "a gang needs at least one task, and a key for each, but has %d tasks with %d keys"
              .formatted(tasks.size(), keys));
    }
    if (wait.reservations().isPresent()
        && tasks.stream().anyMatch(task -> task.size().equals(Amounts.NONE))) {
      throw new IllegalArgumentException("a task without a size cannot reserve; give it a size");
    }
    this.reservations = wait.reservations().orElse(null);
    this.deadlineNanos = nowNanos + wait.time().toNanos();
    this.waits = !wait.time().isZero();
    this.needsFinalLookup = waits;
  }

  List<Task> tasks() {
    return tasks;
  }

  Key reservationOf(Task task) {
    return Key.of(
        Bytes.concat(Objects.requireNonNull(reservations).toBytes(), task.key().toBytes()));
  }

  boolean hasReservation() {
    return !reserved.isEmpty();
  }

  /** Null until the call is decided. */
  @Nullable PlacementResult result() {
    return result;
  }

  /** Whether it plans in the next round. */
  boolean isReady() {
    return state == State.READY;
  }

  boolean needsCurrentView() {
    return state == State.NEEDS_CURRENT_VIEW;
  }

  /**
   * Notes that all later views have every commit from before the call.
   *
   * @param existing has those of its tasks whose rows exist. They may be why nothing fits
   */
  void viewIsCurrent(Set<Key> existing) {
    hasCurrentView = true;
    state = State.READY;
    tasks.stream()
        .map(Task::key)
        .filter(existing::contains)
        .findFirst()
        .ifPresent(row -> result = Results.existing(row));
  }

  /** The time until {@link #plan} has something to do, unless a machine improves. */
  long idleNanos(long nowNanos) {
    if (isReady()) {
      return 0;
    }
    long untilDeadline = deadlineNanos - nowNanos;
    return isRetryScheduled ? Math.min(untilDeadline, retryAtNanos - nowNanos) : untilDeadline;
  }

  /** Ends a wait or a pause whose time is over. */
  private void passTime(Machines machines, long nowNanos) {
    if (nowNanos - deadlineNanos >= 0 && needsFinalLookup) {
      needsFinalLookup = false;
      state = State.NEEDS_CURRENT_VIEW;
    } else if (nowNanos - deadlineNanos >= 0) {
      result = Results.full(refusal != null ? refusal : shortage() + machines.unusable());
    } else if (isRetryScheduled && nowNanos - retryAtNanos >= 0) {
      obstacles.forgetTemporary();
      pauseNanos = Math.min(2 * pauseNanos, PAUSE_MAX_NANOS);
      isRetryScheduled = false;
      refusal = null;
      lostRaces = 0;
      state = State.READY;
    }
  }

  private String shortage() {
    return tasks.size() == 1
        ? "no machine has %s free for %s".formatted(tasks.get(0).size(), tasks.get(0).key())
        : "the machines lack free capacity or names for all %d tasks".formatted(tasks.size());
  }

  /** Gives up a reservation that is gone, or on a machine that can no longer take its tasks. */
  void checkReservation(Machines machines, boolean isLeaseHeld) {
    for (Key machine : reserved) {
      Pool pool = machines.find(machine);
      if (!isLeaseHeld
          || pool == null
          || pool.isClosed()
          || !pool.isReserved()
          || !pool.capacity().covers(pool.reserved())) {
        reserved = List.of();
        state = State.READY;
      }
    }
  }

  /** Returns what to send next; null if the call waits or is decided. */
  @Nullable PlacementAttempt plan(
      Machines machines, MachineChoice choice, Set<Key> improved, long nowNanos) {
    boolean hasWaited = state == State.WAITING || state == State.PAUSED;
    PlacementAttempt attempt = nextAttempt(machines, choice, improved, nowNanos);
    if (attempt == null && hasWaited && result == null) {
      passTime(machines, nowNanos);
    }
    return attempt;
  }

  private @Nullable PlacementAttempt nextAttempt(
      Machines machines, MachineChoice choice, Set<Key> improved, long nowNanos) {
    if (hasReservation() && reserved.stream().allMatch(key -> isFree(machines.find(key)))) {
      return new PlacementAttempt(this, Purpose.CONFIRM, reserved.stream().map(List::of).toList());
    }
    boolean mayReserve = reservations != null && !hasReservation() && nowNanos - deadlineNanos < 0;
    if (!isReady() && !(state == State.WAITING && hasChance(choice, improved, mayReserve))) {
      return null;
    }
    List<List<Key>> fitting = choice.toPlace(tasks, obstacles, reserved);
    if (!fitting.isEmpty()) {
      return new PlacementAttempt(this, Purpose.PLACE, fitting);
    }
    if (!waits && machines.plans() > 0) {
      return null; // The store may refuse the calls that have planned on the free capacity.
    }
    if (!hasCurrentView) {
      state = State.NEEDS_CURRENT_VIEW;
      return null;
    }
    List<List<Key>> reservable = mayReserve ? choice.toReserve(tasks, obstacles) : List.of();
    if (!reservable.isEmpty()) {
      return new PlacementAttempt(this, Purpose.RESERVE, reservable);
    }
    awaitCapacity(machines, nowNanos);
    return null;
  }

  private boolean hasChance(MachineChoice choice, Set<Key> improved, boolean mayReserve) {
    return hasReservation() ? !improved.isEmpty() : choice.hasChance(tasks, improved, mayReserve);
  }

  private static boolean isFree(@Nullable Pool pool) {
    return pool != null && pool.isReservationFree();
  }

  private void awaitCapacity(Machines machines, long nowNanos) {
    Optional<String> never = NeverFits.onMachines(tasks, machines, obstacles);
    if (never.isPresent()) {
      result = Results.never(never.get() + (refusal == null ? "" : "; " + refusal));
    } else if (tasks.size() > 1 || tasks.get(0).hasLocalDemands()) {
      // Other choices may suit a gang, and no watch shows the demands that depend on a machine.
      retryAfterPause(nowNanos);
    }
    state = State.WAITING;
  }

  private void retryAfterPause(long nowNanos) {
    long forEffort = Math.min(obstacles.refusals() * PAUSE_A_REFUSAL_NANOS, LONG_PAUSE_MAX_NANOS);
    retryAtNanos = isRetryScheduled ? retryAtNanos : nowNanos + Math.max(pauseNanos, forEffort);
    isRetryScheduled = true;
  }

  private void pause(long nowNanos) {
    retryAfterPause(nowNanos);
    state = State.PAUSED;
  }

  void accepted(PlacementAttempt attempt, Outcome.Committed outcome) {
    if (attempt.purpose() == Purpose.RESERVE) {
      reserved = attempt.firstChoices();
      refusal = null;
      lostRaces = 0;
      state = State.READY;
      return;
    }
    Map<Key, List<Key>> placements = new LinkedHashMap<>();
    tasks.forEach(task -> placements.put(task.key(), outcome.placements().get(task.key())));
    result = Results.placed(outcome.order(), placements);
  }

  void refused(PlacementAttempt attempt, Refusal why, long nowNanos) {
    RefusalReason reason = why.reason();
    if (reason instanceof PoolRefusal pool) {
      refusedByPool(attempt, pool, why.explanation(), nowNanos);
      return;
    }
    Key guarded = reason instanceof RefusalReason.GuardFailed failed ? failed.key() : null;
    if (guarded != null && tasks.stream().anyMatch(task -> task.key().equals(guarded))) {
      result = Results.existing(guarded);
    } else if (attempt.purpose() == Purpose.RESERVE && concernsReservation(reason)) {
      refusal = guarded == null ? why.explanation() : guarded + " exists already";
      pause(nowNanos);
    } else {
      result =
          Results.refused(
              guarded == null
                  ? why.explanation()
                  : "a guard on %s does not hold, or the row to change is missing"
                      .formatted(guarded));
    }
  }

  /** Whether a competitor has reserved for the same task, or the reservation's lease has failed. */
  private boolean concernsReservation(RefusalReason reason) {
    if (reason instanceof RefusalReason.GuardFailed failed) {
      return tasks.stream().anyMatch(task -> reservationOf(task).equals(failed.key()));
    }
    boolean guardsLease =
        tasks.stream()
            .flatMap(task -> task.guards().stream())
            .anyMatch(Guard.LeaseAlive.class::isInstance);
    return reason instanceof RefusalReason.LeaseFull
        || (reason instanceof RefusalReason.LeaseEnded && !guardsLease);
  }

  private void refusedByPool(
      PlacementAttempt attempt, PoolRefusal why, String explanation, long nowNanos) {
    PoolRefusal.UnmetDemand unmet = why.unmetDemand().orElse(null);
    int index = unmet == null ? -1 : indexOf(unmet.row(), attempt.purpose());
    if (unmet == null || index < 0) {
      result = Results.refused(explanation);
      return;
    }
    refusal = explanation;
    reserved = attempt.purpose() == Purpose.CONFIRM ? List.of() : reserved;
    state = State.READY;
    if (unmet.demand() == 0) {
      if (++lostRaces >= LOST_RACES_MAX) {
        pause(nowNanos);
      }
    } else if (tasks.get(index).isLocalDemand(unmet.demand())) {
      obstacles.add(tasks.get(index), attempt.candidates().get(index), why);
    } else if (unmet.neverFits()) {
      result = Results.never(explanation);
    } else {
      result = NeverFits.inSharedPool(tasks, why).map(Results::never).orElse(null);
      pause(nowNanos);
    }
  }

  private int indexOf(Key row, Purpose purpose) {
    return tasks.stream()
        .map(task -> purpose == Purpose.RESERVE ? reservationOf(task) : task.key())
        .toList()
        .indexOf(row);
  }
}
