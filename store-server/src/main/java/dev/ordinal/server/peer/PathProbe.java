package dev.ordinal.server.peer;

import com.google.protobuf.ByteString;
import dev.ordinal.proto.peer.v1.PeerFrame;
import java.time.Duration;

/**
 * Pads some heartbeats of one connection, and some replies, to the size of a jumbo frame.
 *
 * <p>A path that drops large packets passes plain heartbeats. Its leader would look healthy for
 * ever, because the large requests that it cannot receive never reach its log. A padded heartbeat
 * blocks the connection instead, and the replicas treat the path like any other broken link.
 */
final class PathProbe {
  private static final int PADDING_BYTES = 9_000;
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final ByteString PADDING = ByteString.copyFrom(new byte[PADDING_BYTES]);

  private long dueNanos;

  /** The first heartbeat after {@code nowNanos} is padded. */
  PathProbe(long nowNanos) {
    dueNanos = nowNanos;
  }

  void padIfDue(PeerFrame.Builder frame, long nowNanos) {
    if ((frame.hasHeartbeat() || frame.hasHeartbeatReply()) && nowNanos - dueNanos >= 0) {
      dueNanos = nowNanos + INTERVAL.toNanos();
      frame.setPadding(PADDING);
    }
  }
}
