package dev.ordinal.server.outbound;

import dev.ordinal.server.memory.Account;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a client. Short answers are made at once, and wait here, in the order in which
 * they came, if their client has left too much lying.
 */
public final class ClientConnection {
  /** More than long answers can be, so that short ones do not wait for them. */
  private static final long BYTES_MAX = 8 << 20;

  private final Account account;
  private final Load load = new Load();
  private final SequencedSet<CallFlow> waiting = new LinkedHashSet<>();

  ClientConnection(Account account) {
    this.account = account;
  }

  /** The memory that it holds. */
  public Account account() {
    return account;
  }

  boolean hasRoom(TrafficClass cargo) {
    return load.isBelow(cargo.connectionBytesMax());
  }

  /** Whether anything waits for what is under way here. */
  boolean isAwaited() {
    return load.isAwaited();
  }

  /** Whether {@code passage} may send now; if not, it is told to {@link CallFlow#proceed}. */
  synchronized boolean admits(CallFlow passage) {
    if (waiting.isEmpty() && load.isBelow(BYTES_MAX)) {
      return true;
    }
    waiting.add(passage);
    return false;
  }

  synchronized void forget(CallFlow passage) {
    waiting.remove(passage);
  }

  void comes(long bytes) {
    load.comes(bytes);
    account.addUnsent(bytes);
  }

  /** As {@link Load#leaves}; answers that waited go on. */
  boolean leaves(long bytes) {
    boolean awaited = load.leaves(bytes);
    account.addUnsent(-bytes);
    for (CallFlow next = next(); next != null; next = next()) {
      next.proceed();
    }
    return awaited;
  }

  private synchronized @Nullable CallFlow next() {
    return waiting.isEmpty() || !load.isBelow(BYTES_MAX) ? null : waiting.removeFirst();
  }
}
