package dev.ordinal.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A lease and the times of its signs of life. All but the public methods belongs to the loop. */
final class HeldLease implements Lease {
  /** A sign of life is sent this many times in a time to live. */
  private static final int SIGNS_OF_LIFE = 3;

  /** A denial that lasts longer is final: by then a renewed token has been read. */
  private static final long DENIED_NANOS_MAX = Duration.ofMillis(1200).toNanos();

  private final long id;
  private final Duration ttl;
  private final boolean keptAlive;
  private final LeaseKeeper keeper;
  private final CompletableFuture<String> lost;
  private volatile long acknowledgedNanos;
  private long sentNanos;

  /**
   * When the store first denied a request for this lease alone; null: not since the last answer.
   */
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
    this.acknowledgedNanos = sentNanos;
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
    return !lost.isDone() && !isOver(System.nanoTime());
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
    return keptAlive
        ? "no sign of life was acknowledged within its time to live of " + ttl
        : "its time of " + ttl + " is over";
  }

  boolean isDue(long nowNanos) {
    long pause = ttl.toNanos() / SIGNS_OF_LIFE;
    return keptAlive
        && nowNanos - sentNanos >= (isDenied() ? Math.min(pause, DENIED_NANOS_MAX) : pause);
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

  /** A sign of life that was sent at {@code sentAtNanos} has arrived. */
  void acknowledged(long sentAtNanos) {
    acknowledgedNanos = sentAtNanos;
    deniedSinceNanos = null;
  }

  /** The last one may not have arrived: the next is due at once. */
  void unanswered() {
    sentNanos = System.nanoTime() - ttl.toNanos();
  }

  void lose(String why) {
    lost.complete(why);
  }
}
