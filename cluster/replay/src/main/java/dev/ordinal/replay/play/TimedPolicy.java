package dev.ordinal.replay.play;

import com.google.common.collect.Comparators;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Wish;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.replay.trace.Trace;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A policy of the kit that gets the time, and so may wait for one. It cannot name that time. While
 * the cluster's time is skipped, this class calls it with its last input and a later clock. That
 * costs far less than a pass of its scheduler.
 */
final class TimedPolicy implements Policy {
  /** After this many calls in vain, it is no longer called each second. */
  private static final int CALLS_MAX = 7_200;

  /** New wishes cause a pass. If that changes no task, it counts as this many calls in vain. */
  private static final int CALLS_A_PASS = 100;

  /** Then a policy that has waited for a time before is late by this part of its wait at most. */
  private static final int LATENESS_DIVISOR = 100;

  private final String name;
  private final Policy policy;
  private final TraceClock clock;

  /** Counts the calls in vain, by whether the queue was empty. */
  private final Multiset<Boolean> calls = HashMultiset.create();

  private @Nullable Input last;
  private Set<String> lastWishes = Set.of();

  /** The wishes for the next pass. A policy with state might not repeat them. */
  private @Nullable List<Wish> found;

  private boolean hasWaited;
  private long changedAt;
  private long foundAt;
  private long pauseBeforeFound;
  private long calledAt;
  private long longestPause;

  TimedPolicy(String name, Policy policy, TraceClock clock) {
    this.name = name;
    this.policy = policy;
    this.clock = clock;
  }

  /** Returns whether a policy has its own method for the {@link Input}, which holds the time. */
  static boolean getsTime(Policy policy) {
    try {
      return policy.getClass().getMethod("wishes", Input.class).getDeclaringClass() != Policy.class;
    } catch (NoSuchMethodException impossible) {
      throw new IllegalStateException("each policy has this method", impossible);
    }
  }

  @Override
  public List<Wish> wishes(Catalog seen) {
    return policy.wishes(seen);
  }

  @Override
  public List<Wish> wishes(Input input) {
    List<Wish> wishes = found == null ? policy.wishes(input) : found;
    found = null;
    last = input;
    lastWishes = names(wishes);
    return wishes;
  }

  /** Notes that a task has arrived, started or ended. */
  void tasksChanged() {
    changedAt = clock.now();
    if (changedAt - foundAt <= TraceClock.SECOND) {
      longestPause = Math.max(longestPause, pauseBeforeFound);
    }
    calledAt = changedAt;
    if (hasWaited) {
      calls.clear();
    }
  }

  @Override
  public boolean isAffectedBy(Touched change) {
    return policy.isAffectedBy(change);
  }

  /** The time for the next {@link #call}. */
  long nextCall() {
    if (last == null) {
      return Trace.NEVER;
    }
    long pause =
        calls.count(last.waiting().isEmpty()) < CALLS_MAX
            ? 0
            : (calledAt - changedAt) / TraceClock.SECOND / (hasWaited ? LATENESS_DIVISOR : 1);
    return Math.max(calledAt, clock.now()) + Math.max(1, pause) * TraceClock.SECOND;
  }

  /** Calls the policy for that time, and returns whether its wishes have changed. */
  boolean call() {
    Input input = Objects.requireNonNull(last);
    long pause = nextCall() - Math.max(calledAt, clock.now());
    calledAt = nextCall();
    calls.add(input.waiting().isEmpty());
    List<Wish> wishes = wishesAt(input, Comparators.max(input.now(), clock.instantOf(calledAt)));
    if (names(wishes).equals(lastWishes)) {
      return false;
    }
    found = wishes;
    hasWaited = true;
    foundAt = calledAt;
    pauseBeforeFound = pause;
    calls.add(input.waiting().isEmpty(), CALLS_A_PASS);
    return true;
  }

  private List<Wish> wishesAt(Input input, Instant time) {
    try {
      return policy.wishes(new Input(input.seen(), input.cluster(), input.waiting(), time));
    } catch (Exception | AssertionError | LinkageError | StackOverflowError failure) {
      throw new IllegalArgumentException(
          "scheduler %s failed: %s".formatted(name, CompiledSource.describe(failure)), failure);
    }
  }

  /** Says so if it may have been called late. */
  Optional<String> lateness() {
    return longestPause <= TraceClock.SECOND
        ? Optional.empty()
        : Optional.of(
            "%s waited for a time, and was asked up to %d s late. A JobPolicy is woken exactly."
                .formatted(name, longestPause / TraceClock.SECOND));
  }

  private static Set<String> names(List<Wish> wishes) {
    return wishes.stream()
        .map(wish ->
            switch (wish) {
              case Wish.Run run -> run.name();
              case Wish.Stop stop -> stop.task().taskArn();
            })
        .collect(Collectors.toSet());
  }
}
