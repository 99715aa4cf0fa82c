package dev.ordinal.journal.validation;

import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Tenure;
import org.jspecify.annotations.Nullable;

/** The operations and guards on counters. A method returns null unless it refuses. */
final class CounterWrites {
  private final WriteSet writes;
  private final LeaseView leases;
  private final Attachments attachments;

  CounterWrites(WriteSet writes, LeaseView leases, Attachments attachments) {
    this.writes = writes;
    this.leases = leases;
    this.attachments = attachments;
  }

  @Nullable Refusal atLeast(Key key, long bound) {
    return writes.find(key).state() instanceof KeyState.Counter counter
        ? CounterMath.below(key, counter.value(), bound)
        : new Refusal.NotACounter(key);
  }

  @Nullable Refusal atMost(Key key, long bound) {
    return writes.find(key).state() instanceof KeyState.Counter counter
        ? CounterMath.above(key, counter.value(), bound)
        : new Refusal.NotACounter(key);
  }

  @Nullable Refusal create(Key key, long initial, Bounds bounds) {
    Write last = writes.find(key);
    return last.state().exists()
        ? new Refusal.CounterExists(key)
        : write(last, initial, bounds, Claims.NONE);
  }

  @Nullable Refusal setBounds(Key key, Bounds bounds) {
    Write last = writes.find(key);
    return last.state() instanceof KeyState.Counter counter
        ? write(last, counter.value(), bounds, last.claims())
        : new Refusal.NotACounter(key);
  }

  @Nullable Refusal add(Key key, long delta) {
    Write last = writes.find(key);
    return last.state() instanceof KeyState.Counter counter
        ? move(last, counter, delta, last.claims().total(), last.claims())
        : new Refusal.NotACounter(key);
  }

  /** The lease's own earlier claim does not limit this one, because both are released together. */
  @Nullable Refusal claim(Key key, long delta, long lease) {
    Write last = writes.find(key);
    if (!(last.state() instanceof KeyState.Counter counter)) {
      return new Refusal.NotACounter(key);
    }
    Claims claims = last.claims();
    long stored = claims.reset() ? 0 : leases.claimOf(lease, key);
    long before = claims.changed().getOrDefault(lease, stored);
    Refusal refusal = before == 0 ? attachments.check(key, new Tenure.Leased(lease)) : null;
    if (refusal != null) {
      return refusal;
    }
    if (!CounterMath.canAdd(before, delta)) {
      return new Refusal.LeaseFull(lease);
    }
    Claimed others = claims.total().with(before, 0);
    return move(last, counter, delta, others, claims.with(lease, before, before + delta));
  }

  /** Undoes the claims of ended leases. Throws if the counter would leave its bounds (I16, I26). */
  void release(Key key, long claimed) {
    Write last = writes.find(key);
    if (!(last.state() instanceof KeyState.Counter(long value, Bounds bounds))) {
      throw new IllegalStateException("%s has a claim, but is not a counter".formatted(key));
    }
    writes.add(
        last.then(new KeyState.Counter(value - claimed, bounds), Tenure.FOREVER, last.claims()));
  }

  /**
   * Adds {@code delta}, if the claims of {@code others} can still be released within the bounds.
   */
  private @Nullable Refusal move(
      Write last, KeyState.Counter counter, long delta, Claimed others, Claims after) {
    Bounds unclaimed = others.within(counter.bounds());
    Refusal refusal = CounterMath.breaks(last.key(), counter.value(), delta, unclaimed);
    return refusal != null
        ? refusal
        : write(last, counter.value() + delta, counter.bounds(), after);
  }

  private @Nullable Refusal write(Write last, long value, Bounds bounds, Claims claims) {
    if (!claims.total().fits(value, bounds)) {
      return new Refusal.OutOfBounds(last.key(), value);
    }
    writes.add(last.then(new KeyState.Counter(value, bounds), Tenure.FOREVER, claims));
    return null;
  }
}
