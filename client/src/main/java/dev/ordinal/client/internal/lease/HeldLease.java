package dev.ordinal.client.internal.lease;

import dev.ordinal.client.Lease;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A lease and the timing of its keep-alives. Only the public methods may be called outside the
 * event loop.
 */
final class HeldLease implements Lease {

  /** A denial that lasts longer is final: a renewed token would have been read by then. */
  private static final long DENIED_NANOS_MAX = Duration.ofMillis(1200).toNanos();

  private final long id;
  private final Duration ttl;
  private final boolean keptAlive;
  private final LeaseKeeper keeper;
  private final CompletableFuture<String> lost;
  private final CompletableFuture<HeldLease> ready = new CompletableFuture<>();
  private volatile long acknowledgedNanos;
  private long sentNanos;

  /** When the store first denied a request for this lease alone; null since the last success. */
  private @Nullable Long deniedSinceNanos;

  /**
   * A lease that was granted.
   *
   * @param sentNanos when its grant was sent
   */
  HeldLease(long id, Duration ttl, boolean keptAlive, long sentNanos, LeaseKeeper keeper) {
    this.id = id;
    this.ttl = ttl;
    this.keptAlive = keptAlive;
    this.keeper = keeper;
    this.lost = keeper.promise();
    this.sentNanos = sentNanos;
    long now = keeper.nanoTime();
    boolean isLate = keptAlive && now - sentNanos >= ttl.toNanos() / 2;
    this.acknowledgedNanos = isLate ? now : sentNanos;
    if (!isLate) {
      ready.complete(this);
    }
  }

  /**
   * Completes when the caller may have the lease. A grant that has waited in the store has used up
   * the time in which the lease is certain, so it is first renewed or lost.
   */
  CompletableFuture<HeldLease> ready() {
    return ready;
  }

  @Override
  public long id() {
    return id;
  }

  @Override
  public Duration ttl() {
    return ttl;
  }

  @Override
  public boolean isHeld() {
    return !lost.isDone() && !isOver(keeper.nanoTime());
  }

  @Override
  public CompletableFuture<String> lost() {
    return lost.copy();
  }

  @Override
  public void close() {
    keeper.close(this);
  }

  boolean isOver(long nowNanos) {
    return nowNanos - acknowledgedNanos >= ttl.toNanos();
  }

  String whyOver() {
    String time = BigDecimal.valueOf(ttl.toMillis(), 3).stripTrailingZeros().toPlainString() + " s";
    return keptAlive
        ? "no keep-alive was acknowledged within its time to live of " + time
        : "its time of " + time + " is over";
  }

  boolean isDue(long nowNanos) {
    return keptAlive && nowNanos - sentNanos >= pauseNanos();
  }

  /** Whether it should share the request of a lease that is due. They then stay together. */
  boolean isHalfDue(long nowNanos) {
    return keptAlive && nowNanos - sentNanos >= pauseNanos() / 2;
  }

  /** The time until it is due or over. */
  long nanosLeft(long nowNanos) {
    long untilOver = ttl.toNanos() - (nowNanos - acknowledgedNanos);
    return keptAlive ? Math.min(untilOver, pauseNanos() - (nowNanos - sentNanos)) : untilOver;
  }

  private long pauseNanos() {
    long pause = ttl.toNanos() / keeper.keepAlivesPerTtl();
    return isDenied() ? Math.min(pause, DENIED_NANOS_MAX) : pause;
  }

  boolean isDenied() {
    return deniedSinceNanos != null;
  }

  /** The store denied a request for this lease alone. Returns whether that is final. */
  boolean denied(long nowNanos) {
    sentNanos = nowNanos;
    if (deniedSinceNanos == null) {
      deniedSinceNanos = nowNanos;
    }
    return nowNanos - deniedSinceNanos >= DENIED_NANOS_MAX;
  }

  void sent(long nowNanos) {
    sentNanos = nowNanos;
  }

  /** The store acknowledged the keep-alive that was sent at {@code sentAtNanos}. */
  void acknowledged(long sentAtNanos) {
    acknowledgedNanos = sentAtNanos;
    deniedSinceNanos = null;
    ready.complete(this);
  }

  /** The last keep-alive may be lost, so the next is due at once. */
  void unanswered() {
    sentNanos = keeper.nanoTime() - ttl.toNanos();
  }

  void lose(String why) {
    lost.complete(why);
    ready.complete(this);
  }
}
