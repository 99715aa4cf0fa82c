package dev.ordinal.server.memory;

/**
 * The memory that one connection holds. Safe for all threads.
 *
 * <p>Invariant: the pools of the ledger contain its bytes until it is closed, and none afterwards.
 */
public final class Account {
  /** The heap of an idle connection, measured and rounded up. */
  static final int CONNECTION_BYTES = 8 << 10;

  /** What TLS adds to a connection, on the heap or in BoringSSL. It is measured. */
  static final int TLS_BYTES = 10 << 10;

  /** The heap of an idle call without its headers and messages, measured and rounded up. */
  static final int CALL_BYTES = 2 << 10;

  /** The calls that each connection is guaranteed, so that others cannot starve it. */
  private static final int OWN_CALLS = 4;

  /** The account of a closed connection. It counts nothing. */
  public static final Account CLOSED = closed();

  private final Ledger ledger;
  private final Runnable disconnect;
  private long connectionBytes;
  private long heapBytes;
  private long unsentBytes;
  private int calls;
  private long lastUsed;
  private boolean evicted;
  private boolean closed;

  Account(Ledger ledger, Runnable disconnect) {
    this.ledger = ledger;
    this.disconnect = disconnect;
    this.lastUsed = ledger.nextUse();
  }

  private static Account closed() {
    Account account = new Account(new Ledger(MemoryLimits.SMALL), () -> {});
    account.closed = true;
    return account;
  }

  /** Counts heap that is in use already; negative: returns it. May evict any connection. */
  public void addHeap(long bytes) {
    synchronized (this) {
      if (closed) {
        return;
      }
      heapBytes += bytes;
      ledger.heap().add(bytes);
    }
    ledger.enforce();
  }

  /** Counts unread reply bytes; a negative number releases them. May evict any connection. */
  public void addUnsent(long bytes) {
    synchronized (this) {
      if (closed) {
        return;
      }
      unsentBytes += bytes;
      ledger.unsent().add(bytes);
    }
    ledger.enforce();
  }

  /**
   * Whether a request may hold {@code bytes}, and still leave an eighth of the limit for socket
   * reads.
   */
  public boolean hasRoom(long bytes) {
    return ledger.heap().hasRoom(bytes + ledger.heap().bytesMax() / 8);
  }

  /** The heap that all connections of the port hold. */
  public long sharedHeapBytes() {
    return ledger.heapBytes();
  }

  /** Whether the call that was just opened, and is counted already, may go on. */
  public synchronized boolean hasRoomForCall() {
    return calls <= OWN_CALLS || !ledger.standing().isExceeded();
  }

  /** Counts heap that the connection itself holds until it ends. */
  void addConnection(long bytes) {
    synchronized (this) {
      if (closed) {
        return;
      }
      connectionBytes += bytes;
      ledger.connections().add(bytes);
      ledger.standing().add(bytes);
    }
    addHeap(bytes);
  }

  /** The connection has {@code count} calls open now. */
  public void setCalls(int count) {
    long more;
    synchronized (this) {
      if (closed) {
        return;
      }
      more = (long) (count - calls) * CALL_BYTES;
      calls = count;
      lastUsed = ledger.nextUse();
      ledger.standing().add(more);
    }
    addHeap(more);
  }

  /** False while evicted connections have yet to return their memory. */
  synchronized boolean mayRead() {
    return !evicted && !ledger.heap().isExceeded() && !ledger.unsent().isExceeded();
  }

  /** Closes the connection. Its client sees the calls end as {@code UNAVAILABLE}. */
  public void disconnect() {
    disconnect.run();
  }

  /** Ends the connection; its memory counts until {@link #close}. */
  void evict() {
    synchronized (this) {
      evicted = true;
    }
    disconnect.run();
  }

  /** The connection has ended and released its memory. */
  void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
      ledger.heap().add(-heapBytes);
      ledger.unsent().add(-unsentBytes);
      ledger.connections().add(-connectionBytes);
      ledger.standing().add(-connectionBytes - (long) calls * CALL_BYTES);
      connectionBytes = 0;
      heapBytes = 0;
      unsentBytes = 0;
    }
    ledger.forget(this);
  }

  synchronized long connectionBytes() {
    return connectionBytes;
  }

  synchronized long heapBytes() {
    return heapBytes;
  }

  synchronized long unsentBytes() {
    return unsentBytes;
  }

  synchronized boolean isIdle() {
    return calls == 0;
  }

  /** Larger for a connection whose calls began or ended more recently. */
  synchronized long lastUsed() {
    return lastUsed;
  }
}
