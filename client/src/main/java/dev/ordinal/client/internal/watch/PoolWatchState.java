package dev.ordinal.client.internal.watch;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.internal.feed.FeedMessage;
import dev.ordinal.client.internal.feed.StreamGapException;
import dev.ordinal.client.internal.mirror.MirrorScope;
import dev.ordinal.client.internal.mirror.MirrorState;
import dev.ordinal.client.internal.mirror.MirrorView;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a {@link PoolWatch}. Each stream begins with all pools. Its replica chooses
 * whether to send updates of pools, or rows and records as to a mirror. It has no threads and does
 * no I/O.
 */
public final class PoolWatchState {
  private static final Duration DELAY_MAX = Duration.ofSeconds(1);

  private final MirrorScope scope;
  private final Duration delay;
  private final Duration recordDelay;

  // Only one of the two gets the messages of a stream.
  private NumberedPools pools = new NumberedPools();
  private MirrorState rows;

  /** {@code recordDelay} replaces {@code delay} for records, which no outcome hastens. */
  public PoolWatchState(List<Key> prefixes, Duration delay, Duration recordDelay) {
    if (delay.isNegative() || delay.compareTo(DELAY_MAX) > 0) {
      throw new IllegalArgumentException("the delay must be from 0 to 1 s, was " + delay);
    }
    this.scope = new MirrorScope(prefixes, null);
    this.delay = delay;
    this.recordDelay = recordDelay.compareTo(delay) < 0 ? recordDelay : delay;
    this.rows = new MirrorState(scope, this.recordDelay, true);
  }

  /** The view before the first load. */
  PoolView empty() {
    return new MirroredPoolView(MirrorView.empty(scope));
  }

  /** Forgets the previous stream, and returns the request of the next. */
  SubscribeRequest next() {
    pools = new NumberedPools();
    rows = new MirrorState(scope, recordDelay, true);
    return rows.next().toBuilder().setPoolDelayMillis((int) delay.toMillis()).build();
  }

  /** Returns the stream's view after {@code message}; null while its first state is incomplete. */
  @Nullable PoolView accept(FeedMessage message) throws StreamGapException {
    SubscribeReply reply = message.reply();
    if (reply.hasPools()) {
      return pools.apply(new HistoryId(reply.getHistory()), reply.getPools());
    }
    var _ = rows.accept(message);
    return rows.isLoaded() ? new MirroredPoolView(rows.view()) : null;
  }
}
