package dev.ordinal.server.outbound;

import io.grpc.Context;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The way out of one call. Whatever it sends is counted until the connection has taken all of it,
 * or the call has ended; what the connection is not ready for waits here.
 *
 * <p>Invariant: {@code load} is what this call adds to the loads of its connection and of all
 * together; 0 once it has ended.
 */
public final class CallFlow {
  private static final Context.Key<CallFlow> CURRENT = Context.key("passage");

  /** What a message takes beside its bytes: frames, buffers, and the call itself. */
  private static final int OVERHEAD_BYTES = 256;

  private final Outbound outbound;
  private final ClientConnection connection;
  private final Context.CancellableContext call;
  private final boolean repeatable;
  private final Queue<Parcel> waiting = new ArrayDeque<>(2);
  private final Load load = new Load();
  private @Nullable Runnable whenTaken;
  private long sinceNanos;

  /** The heap that this call adds to the account of its connection; 0 once it has ended. */
  private long heldBytes;

  private volatile boolean ended;

  private record Parcel(long bytes, Runnable send) {}

  /**
   * @param repeatable whether the client can ask again for what it did not read: it cannot on a
   *     stream of requests, whose answers would be lost
   */
  CallFlow(
      Outbound outbound,
      ClientConnection connection,
      Context.CancellableContext call,
      boolean repeatable) {
    this.outbound = outbound;
    this.connection = connection;
    this.call = call;
    this.repeatable = repeatable;
  }

  /** That of the call that comes in on this thread. */
  public static CallFlow current() {
    return CURRENT.get();
  }

  Context within(Context context) {
    return context.withValue(CURRENT, this);
  }

  public ClientConnection connection() {
    return connection;
  }

  /**
   * Whether something of this kind may be made and sent now. Everything before it must have been
   * taken: one message of a call is under way at a time. If not, whoever waits is told when it is
   * worth asking again, see {@link Outbound#whenRoom}.
   */
  public boolean isOpen(TrafficClass cargo) {
    return load.isBelow(1) && connection.hasRoom(cargo) && outbound.hasRoom(cargo);
  }

  /** Counts heap that the call holds, until it ends; negative: it has returned some. */
  public synchronized void hold(long bytes) {
    if (!ended && bytes != 0) {
      heldBytes += bytes;
      connection.account().addHeap(bytes);
    }
  }

  /** Sends a message, or keeps it until the connection has room. */
  synchronized void send(long messageBytes, Runnable send) {
    if (ended) {
      return;
    }
    long bytes = messageBytes + OVERHEAD_BYTES;
    if (waiting.isEmpty() && connection.admits(this)) {
      depart(bytes, send);
    } else {
      waiting.add(new Parcel(bytes, send));
      hold(bytes);
    }
  }

  /** Ends the call after what waits; no effect if it has ended, as its answer was dropped then. */
  synchronized void close(Runnable close) {
    if (ended) {
      return;
    }
    if (waiting.isEmpty()) {
      close.run();
    } else {
      waiting.add(new Parcel(0, close));
    }
  }

  private void depart(long bytes, Runnable send) {
    if (load.bytes() == 0) {
      sinceNanos = System.nanoTime();
      outbound.begins(this);
    }
    load.comes(bytes);
    connection.comes(bytes);
    outbound.comes(bytes);
    send.run();
  }

  synchronized void proceed() {
    while (!waiting.isEmpty()) {
      Parcel next = waiting.remove();
      if (next.bytes() > 0) {
        hold(-next.bytes());
        depart(next.bytes(), next.send());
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

  /** The connection may have taken all that was sent; {@code all} tells, while nothing is sent. */
  void taken(BooleanSupplier all) {
    long bytes;
    boolean awaited;
    Runnable next;
    synchronized (this) {
      bytes = load.bytes();
      if (bytes == 0 || !all.getAsBoolean()) {
        return;
      }
      awaited = load.leaves(bytes);
      outbound.ends(this);
      next = whenTaken;
      whenTaken = null;
    }
    outbound.leaves(connection, bytes, awaited);
    if (next != null) {
      next.run();
    }
  }

  /** The call is over: nobody waits for what it has not sent. */
  void end() {
    synchronized (this) {
      hold(-heldBytes);
      ended = true;
      whenTaken = null;
      waiting.clear();
    }
    connection.forget(this);
    taken(() -> true);
  }

  long bytes() {
    return load.bytes();
  }

  /** Whether its client has taken nothing for so long, and could ask again for what it loses. */
  synchronized boolean isUnread(long nowNanos, long patienceNanos) {
    return repeatable && load.bytes() > 0 && nowNanos - sinceNanos >= patienceNanos;
  }

  /** Ends the call, with all that its client has not taken; false if it has ended already. */
  boolean giveUp() {
    // gRPC resets a stream whose time is over, and no other: an error would queue behind the data.
    return call.cancel(new TimeoutException("the client did not read, and others waited"));
  }
}
