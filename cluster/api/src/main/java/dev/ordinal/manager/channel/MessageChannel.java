package dev.ordinal.manager.channel;

import com.google.common.primitives.Ints;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One end of a two-way stream of messages, which arrive whole and in order.
 *
 * <p>Flow control is by credit: a sender waits while the other end holds {@link #WINDOW_BYTES}
 * unread. So the connection underneath is always read, and a slow reader delays only its own
 * channel. All methods are thread-safe.
 */
public final class MessageChannel implements AutoCloseable {
  public static final int MESSAGE_BYTES_MAX = 64 << 10;

  /** The most that one end holds unread. */
  public static final int WINDOW_BYTES = 2 * MESSAGE_BYTES_MAX;

  /** Counted for each message besides its bytes, so that empty ones are bounded too. */
  private static final int OVERHEAD_BYTES = 32;

  /** Less than this is not worth a frame. The rest of the window holds the largest message. */
  private static final int CREDIT_BYTES_MIN = WINDOW_BYTES / 4;

  private static final int REASON_CHARS_MAX = 2_000;

  /** How long a relay tries to deliver the last messages of a caller that has left. */
  private static final int LINGER_SECONDS = 2;

  private final int id;
  private final Consumer<byte[]> wire;
  private final Queue<byte[]> inbox = new ArrayDeque<>();

  /** Completes without this object's lock held, as it runs the listeners. */
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

  /** Completes when the channel is closed and holds no message. */
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  private int creditBytes = WINDOW_BYTES;

  /** Received, and not yet credited to the sender. */
  private int heldBytes;

  /** The part of {@link #heldBytes} that was read. */
  private int consumedBytes;

  private boolean hasFinished;
  private boolean hasPeerFinished;
  private boolean isLost;

  /** Null: open. Empty: closed normally. */
  private @Nullable String failure;

  MessageChannel(int id, Consumer<byte[]> wire) {
    this.id = id;
    this.wire = wire;
  }

  /**
   * Sends a message of up to {@link #MESSAGE_BYTES_MAX}. Waits while the other end does not read.
   *
   * @throws ChannelException if the channel is closed, or this end has finished
   */
  public synchronized void send(byte[] message) throws ChannelException, InterruptedException {
    if (message.length > MESSAGE_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a message has up to %d bytes, not %d".formatted(MESSAGE_BYTES_MAX, message.length));
    }
    while (failure == null && !hasFinished && creditBytes < cost(message)) {
      wait();
    }
    if (failure != null || hasFinished) {
      throw new ChannelException(
          failure == null || failure.isEmpty() ? "The channel is closed." : failure);
    }
    creditBytes -= cost(message);
    wire.accept(ChannelFrame.DATA.encode(id, message));
  }

  /**
   * Waits for the next message; empty: the other end has finished, or the channel is closed.
   *
   * @throws ChannelException if the channel has failed, after the messages sent before
   */
  public synchronized Optional<byte[]> receive() throws ChannelException, InterruptedException {
    while (inbox.isEmpty() && failure == null && !hasPeerFinished) {
      wait();
    }
    byte[] message = inbox.poll();
    if (message == null) {
      if (failure != null && !failure.isEmpty()) {
        throw new ChannelException(failure);
      }
      return Optional.empty();
    }
    releaseIfDone();
    consumedBytes += cost(message);
    if (consumedBytes >= CREDIT_BYTES_MIN && failure == null) {
      wire.accept(ChannelFrame.CREDIT.encode(id, Ints.toByteArray(consumedBytes)));
      heldBytes -= consumedBytes;
      consumedBytes = 0;
    }
    return Optional.of(message);
  }

  /** Waits until {@link #receive} would return at once; false: the time has run out. */
  public synchronized boolean await(Duration time) throws InterruptedException {
    long deadline = System.nanoTime() + time.toNanos();
    while (inbox.isEmpty() && failure == null && !hasPeerFinished) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return true;
  }

  /** Whether a message has arrived that {@link #receive} returns at once. */
  public synchronized boolean hasMessage() {
    return !inbox.isEmpty();
  }

  /** Tells the other end that no more messages come. This end can still receive. */
  public synchronized void finish() {
    if (failure == null && !hasFinished) {
      hasFinished = true;
      wire.accept(ChannelFrame.FINISH.encode(id, new byte[0]));
      notifyAll();
    }
  }

  /** Closes the channel. The other end receives what was sent, and then {@code reason}. */
  public void fail(String reason) {
    end(reason.isEmpty() ? "The channel has failed." : reason, true);
  }

  /** Ends both directions, and drops unread messages. The other end still gets what was sent. */
  @Override
  public void close() {
    end("", true);
    synchronized (this) {
      inbox.clear();
      releaseIfDone();
    }
  }

  /**
   * Runs {@code listener} once the channel is closed and all its messages are read or dropped. It
   * must not block, or use the channel.
   */
  public void onReleased(Runnable listener) {
    var _ = released.thenRun(listener);
  }

  private synchronized void releaseIfDone() {
    if (failure != null && inbox.isEmpty()) {
      released.complete(true);
    }
  }

  public synchronized boolean isOpen() {
    return failure == null;
  }

  /** Returns whether the connection broke before either end closed the channel. */
  public synchronized boolean isLost() {
    return isLost;
  }

  void lose(String reason) {
    synchronized (this) {
      isLost |= failure == null;
    }
    end(reason, false);
  }

  /** Runs {@code listener} once the channel is closed, for whatever reason. It must not block. */
  public void onClosed(Runnable listener) {
    var _ = closed.thenRun(listener);
  }

  /**
   * Copies messages in both directions, and returns when both channels are closed. Call it on the
   * channel of the caller: when that closes, {@code other} is closed even if it does not read.
   */
  public void relay(MessageChannel other) throws InterruptedException {
    Executor later = CompletableFuture.delayedExecutor(LINGER_SECONDS, TimeUnit.SECONDS);
    onClosed(() -> later.execute(other::close));
    Thread back = Thread.ofVirtual().name("relay").start(() -> other.copyTo(this));
    copyTo(other);
    back.join();
  }

  private void copyTo(MessageChannel target) {
    try {
      for (var message = receive(); message.isPresent(); message = receive()) {
        if (!target.offer(message.get())) {
          return; // The other direction delivers the target's last messages, and closes this.
        }
      }
      if (isOpen()) {
        target.finish();
      }
      target.end(awaitEnd(), true);
    } catch (ChannelException failed) {
      target.fail(String.valueOf(failed.getMessage()));
    } catch (InterruptedException ended) {
      target.fail("The manager is shutting down.");
      Thread.currentThread().interrupt();
    }
  }

  private boolean offer(byte[] message) throws InterruptedException {
    try {
      send(message);
      return true;
    } catch (ChannelException isClosed) {
      return false;
    }
  }

  private synchronized String awaitEnd() throws InterruptedException {
    while (failure == null) {
      wait();
    }
    return failure;
  }

  /** Takes a message from the connection. */
  void deliver(byte[] message) {
    if (!enqueue(message)) {
      fail("The other end of the channel has sent more than it may.");
    }
  }

  private synchronized boolean enqueue(byte[] message) {
    heldBytes += cost(message);
    if (message.length > MESSAGE_BYTES_MAX || heldBytes > WINDOW_BYTES) {
      return false;
    }
    inbox.add(message);
    notifyAll();
    return true;
  }

  synchronized void credit(int bytes) {
    creditBytes = Math.clamp((long) creditBytes + bytes, 0, WINDOW_BYTES);
    notifyAll();
  }

  synchronized void peerFinished() {
    hasPeerFinished = true;
    notifyAll();
  }

  /**
   * @param reason empty: a normal end
   * @param isOwn whether this end closes, so that the other must be told
   */
  void end(String reason, boolean isOwn) {
    synchronized (this) {
      if (failure != null) {
        return;
      }
      failure = reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX));
      if (isOwn) {
        inbox.clear();
        wire.accept(ChannelFrame.CLOSE.encode(id, failure.getBytes(StandardCharsets.UTF_8)));
      }
      releaseIfDone();
      notifyAll();
    }
    closed.complete(true);
  }

  private static int cost(byte[] message) {
    return message.length + OVERHEAD_BYTES;
  }
}
