package dev.ordinal.server.outbound;

import io.grpc.Context;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The outbound flow control of one call. Sent bytes are counted until the connection has written
 * them or the call ends. Messages queue here while the connection is over its limit.
 *
 * <p>Invariant: {@code load} is what this call adds to the loads of its connection and of all
 * together; 0 once it has ended.
 */
public final class CallFlow {
  private static final Context.Key<CallFlow> CURRENT = Context.key("call flow");

  /** What a message takes beside its bytes: frames, buffers, and the call itself. */
  private static final int OVERHEAD_BYTES = 256;

  private final Outbound outbound;
  private final ClientConnection connection;
  private final Context.CancellableContext call;
  private final boolean repeatable;
  private final @Nullable PieceWriter pieceWriter;
  private final Queue<QueuedMessage> waiting = new ArrayDeque<>(2);
  private final InFlightBytes load = new InFlightBytes();
  private @Nullable Runnable whenTaken;
  private long sinceNanos;
  private boolean closed;

  /** Whether a piece is in flight. The readiness of the gRPC call says nothing about it. */
  private volatile boolean writesPiece;

  /** The heap that this call adds to the account of its connection; 0 once it has ended. */
  private long heldBytes;

  private volatile boolean ended;
  private volatile boolean disconnects;

  private record QueuedMessage(long bytes, Runnable send) {}

  /**
   * Creates the flow of one call.
   *
   * @param repeatable whether the client can safely repeat the call; it cannot on a stream of
   *     requests, whose replies would be lost
   * @param pieceWriter null if the port sends only whole messages
   */
  CallFlow(
      Outbound outbound,
      ClientConnection connection,
      Context.CancellableContext call,
      boolean repeatable,
      @Nullable PieceWriter pieceWriter) {
    this.pieceWriter = pieceWriter;
    this.outbound = outbound;
    this.connection = connection;
    this.call = call;
    this.repeatable = repeatable;
  }

  /** The flow of the call that the current thread serves. */
  public static CallFlow current() {
    return CURRENT.get();
  }

  /** The flow of {@code call}. */
  public static CallFlow of(Context call) {
    return CURRENT.get(call);
  }

  Context within(Context context) {
    return context.withValue(CURRENT, this);
  }

  public ClientConnection connection() {
    return connection;
  }

  /**
   * Whether a message of this class may be built and sent now. A call has one such message in
   * flight at a time. After a false result, {@link Outbound#whenRoom} signals when to ask again.
   */
  public boolean isOpen(TrafficClass traffic) {
    return load.isBelow(1) && connection.hasRoom(traffic) && outbound.hasRoom(traffic);
  }

  /**
   * For a stream that clients resume only after {@code UNAVAILABLE}. If its unread replies block
   * others, its connection is closed: a reset of the stream would reach the client as {@code
   * CANCELLED}.
   */
  public void disconnectIfUnread() {
    disconnects = true;
  }

  /** Counts heap that the call holds, until it ends; negative: it has returned some. */
  public synchronized void hold(long bytes) {
    if (!ended && bytes != 0) {
      heldBytes += bytes;
      connection.account().addHeap(bytes);
    }
  }

  /** Sends a message, or keeps it until the connection has capacity. */
  synchronized void send(long messageBytes, Runnable send) {
    if (ended) {
      return;
    }
    long bytes = messageBytes + OVERHEAD_BYTES;
    if (waiting.isEmpty() && connection.admits(this)) {
      transmit(bytes, send);
    } else {
      waiting.add(new QueuedMessage(bytes, send));
      hold(bytes);
    }
  }

  PieceWriter pieceWriter() {
    return Objects.requireNonNull(pieceWriter, "this port sends only whole messages");
  }

  /** Sends a piece on a drained call. {@code write} gets what to run once the piece is written. */
  synchronized void sendPiece(long bytes, Consumer<Runnable> write) {
    if (!isClosed()) {
      writesPiece = true;
      transmit(bytes + OVERHEAD_BYTES, () -> write.accept(this::pieceWritten));
    }
  }

  private void pieceWritten() {
    writesPiece = false;
    taken(() -> true);
  }

  /** Whether the client has taken all that was sent. */
  synchronized boolean isDrained() {
    return waiting.isEmpty() && load.bytes() == 0;
  }

  synchronized boolean isClosed() {
    return closed || ended;
  }

  /** Closes the call after its queued messages. No effect if the call has ended. */
  synchronized void close(Runnable close) {
    closed = true;
    if (ended) {
      return;
    }
    if (waiting.isEmpty()) {
      close.run();
    } else {
      waiting.add(new QueuedMessage(0, close));
    }
  }

  private void transmit(long bytes, Runnable send) {
    if (load.bytes() == 0) {
      sinceNanos = System.nanoTime();
      outbound.begins(this);
    }
    load.add(bytes);
    connection.add(bytes);
    outbound.add(bytes);
    send.run();
  }

  synchronized void proceed() {
    while (!waiting.isEmpty()) {
      QueuedMessage next = waiting.remove();
      if (next.bytes() > 0) {
        hold(-next.bytes());
        transmit(next.bytes(), next.send());
      } else {
        next.send().run();
      }
    }
  }

  synchronized boolean isWaiting() {
    return !waiting.isEmpty();
  }

  boolean hasEnded() {
    return ended;
  }

  /**
   * Runs {@code next} as soon as the client has taken all that was sent; not at all if the call
   * ends before. One at a time.
   */
  void whenTaken(Runnable next) {
    synchronized (this) {
      if (load.bytes() > 0) {
        whenTaken = next;
        return;
      }
    }
    next.run();
  }

  /** Releases the counted bytes if {@code all} confirms, under the lock, that they were written. */
  void taken(BooleanSupplier all) {
    long bytes;
    boolean awaited;
    Runnable next;
    synchronized (this) {
      bytes = load.bytes();
      if (bytes == 0 || writesPiece || !all.getAsBoolean()) {
        return;
      }
      awaited = load.release(bytes);
      outbound.ends(this);
      next = whenTaken;
      whenTaken = null;
    }
    outbound.release(connection, bytes, awaited);
    if (next != null) {
      next.run();
    }
  }

  /** Ends the call, and drops its queued messages. */
  void end() {
    synchronized (this) {
      hold(-heldBytes);
      ended = true;
      writesPiece = false;
      whenTaken = null;
      waiting.clear();
    }
    connection.forget(this);
    taken(() -> true);
  }

  long bytes() {
    return load.bytes();
  }

  /** Whether the client has read nothing for {@code patienceNanos}, and could repeat the call. */
  synchronized boolean isUnread(long nowNanos, long patienceNanos) {
    return (repeatable || disconnects)
        && load.bytes() > 0
        && nowNanos - sinceNanos >= patienceNanos;
  }

  /** Cancels the call and drops its unread replies. False if it has ended already. */
  boolean giveUp() {
    if (disconnects) {
      connection.account().disconnect();
      return !ended;
    }
    // gRPC resets a stream only on a timeout. An error status would queue behind the data.
    return call.cancel(new TimeoutException("the client did not read, and others waited"));
  }
}
