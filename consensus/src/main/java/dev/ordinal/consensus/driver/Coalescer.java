package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Delays messages to one peer briefly if no commit waits for them. The protocol tolerates any
 * delay, and the order is preserved.
 *
 * <ul>
 *   <li>A {@link Message.Commit} waits for the next {@link Message.Accept}, which carries the same
 *       commit index. It waits twice the last gap between entries, and not at all after an entry
 *       that was large or came alone.
 *   <li>Small entries in quick succession are batched if the peer was outside the last quorum. It
 *       then wakes and syncs once for several. If a faster peer fails, one commit takes {@link
 *       #ACCEPT_NANOS_MAX} longer, and this peer joins the quorum.
 * </ul>
 */
final class Coalescer {
  static final long COMMIT_NANOS_MIN = 1_000_000;
  static final long ACCEPT_NANOS_MAX = 8_000_000;

  /** A larger entry is worth a sync of its own. */
  static final int SMALL_BYTES_MAX = 4 << 10;

  private final Consumer<Message> peer;
  private final List<Message.Accept> accepts = new ArrayList<>();

  /** Comes after {@link #accepts}. */
  private Message.@Nullable Commit commit;

  private long heldSinceNanos;
  private long lastAcceptNanos;

  /** The time between the last two entries. */
  private long gapNanos;

  /** Whether the last entry was large. */
  private boolean wasLarge;

  private long acknowledged;
  private long decided;

  /** A quorum had acknowledged {@link #acknowledged} before this peer did. */
  private boolean late;

  /** Whether {@link #decided} was decided without this peer. */
  private boolean spare;

  Coalescer(Consumer<Message> peer) {
    this.peer = peer;
  }

  /**
   * The peer has the log through {@code slot} on its disk.
   *
   * @param late whether a quorum acknowledged that slot before it
   */
  void acknowledged(long slot, boolean late) {
    this.acknowledged = slot;
    this.late = late;
  }

  long acknowledgedThrough() {
    return acknowledged;
  }

  void send(Message message, long nowNanos) {
    if (message instanceof Message.Commit next) {
      decided(next.leaderDecided());
      sendCommit(next, nowNanos);
    } else if (message instanceof Message.Accept accept) {
      decided(accept.leaderDecided());
      sendAccept(accept, nowNanos);
    } else {
      flush();
      peer.accept(message);
    }
  }

  private void decided(long slot) {
    if (slot > decided) {
      decided = slot;
      spare = late || acknowledged < slot;
    }
  }

  private void sendCommit(Message.Commit next, long nowNanos) {
    if (isEmpty()) {
      heldSinceNanos = nowNanos;
    }
    commit = next;
    if (cameAlone() || wasLarge) {
      flush();
    }
  }

  private boolean cameAlone() {
    return gapNanos >= ACCEPT_NANOS_MAX;
  }

  private void sendAccept(Message.Accept accept, long nowNanos) {
    if (commit != null && !repeats(accept, commit)) {
      flush();
    }
    if (isEmpty()) {
      heldSinceNanos = nowNanos;
    }
    commit = null;
    accepts.add(accept);
    gapNanos = nowNanos - lastAcceptNanos;
    lastAcceptNanos = nowNanos;
    wasLarge = accept.logged().entry().plainLength() > SMALL_BYTES_MAX;
    if (!spare || cameAlone() || wasLarge) {
      flush();
    }
  }

  private static boolean repeats(Message.Accept accept, Message.Commit commit) {
    return accept.ballot().equals(commit.ballot())
        && accept.leaderDecided() >= commit.leaderDecided();
  }

  private boolean isEmpty() {
    return accepts.isEmpty() && commit == null;
  }

  /** The time until the delayed messages must be {@linkplain #flush sent}. */
  long nanosUntilDue(long nowNanos) {
    long delay =
        accepts.isEmpty()
            ? Math.clamp(2 * gapNanos, COMMIT_NANOS_MIN, ACCEPT_NANOS_MAX)
            : ACCEPT_NANOS_MAX;
    return isEmpty() ? Long.MAX_VALUE : Math.max(0, heldSinceNanos + delay - nowNanos);
  }

  void flush() {
    accepts.forEach(peer);
    accepts.clear();
    if (commit != null) {
      peer.accept(commit);
      commit = null;
    }
  }
}
