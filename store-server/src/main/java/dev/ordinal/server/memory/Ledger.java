package dev.ordinal.server.memory;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory of all connections of a port. When a bound is exceeded, the connection that holds the
 * most is closed, so no caller can take the memory from the others.
 *
 * <p>Invariant: while a pool is exceeded, the evicted connections hold at least the excess.
 */
public final class Ledger {
  private static final Logger LOG = LoggerFactory.getLogger(Ledger.class);

  /** How many evicted connections may still hold their files beyond the limit. */
  private static final int LEAVING_MAX = 32;

  private final long connectionsMax;
  private final Pool heap;
  private final Pool unsent;

  /** The part of {@code heap} for connections and calls. */
  private final Pool standing;

  /** The part of {@code standing} for connections. */
  private final Pool connections;

  private final Set<Account> open = new HashSet<>();
  private final Set<Account> evicted = new HashSet<>();
  private final AtomicLong uses = new AtomicLong();
  private long shed;
  private long quietUntilNanos = System.nanoTime();

  Ledger(MemoryLimits limits) {
    this.connectionsMax = limits.connectionsMax();
    this.connections = new Pool(limits.connectionBytesMax());
    this.heap = new Pool(limits.heapBytesMax());
    this.unsent = new Pool(limits.unsentBytesMax());
    this.standing = new Pool(limits.standingBytesMax());
  }

  /**
   * Opens the account of a new connection. At the limit it replaces the one that has been idle the
   * longest.
   *
   * @param disconnect makes the connection end soon; must not call back on the same thread
   * @return null if all connections are busy: the new one has to be closed
   */
  synchronized @Nullable Account open(Runnable disconnect) {
    if (open.size() + evicted.size() - LEAVING_MAX >= connectionsMax) {
      count("refused a connection: %d have yet to close".formatted(evicted.size()));
      return null;
    }
    while (open.size() >= connectionsMax
        || !connections.hasRoom(Account.CONNECTION_BYTES - leaving(Account::connectionBytes))) {
      if (!evictIdle()) {
        return null;
      }
    }
    Account account = new Account(this, disconnect);
    open.add(account);
    account.addConnection(Account.CONNECTION_BYTES);
    return account;
  }

  private boolean evictIdle() {
    Account idlest =
        open.stream()
            .filter(Account::isIdle)
            .min(Comparator.comparingLong(Account::lastUsed))
            .orElse(null);
    if (idlest == null) {
      count("refused a connection: all %d are busy%s".formatted(open.size(), advice()));
      return false;
    }
    count("closed an idle connection: %d are open%s".formatted(open.size(), advice()));
    evict(idlest);
    return true;
  }

  private String advice() {
    return open.size() >= connectionsMax ? "; raise the limit of open files to allow more" : "";
  }

  /** Evicts connections until the others are within the bounds. The caller locks no account. */
  void enforce() {
    if (heap.isExceeded()) {
      shrink(heap, Account::heapBytes, "calls and requests");
    }
    if (unsent.isExceeded()) {
      shrink(unsent, Account::unsentBytes, "unread answers");
    }
  }

  private synchronized void shrink(Pool pool, ToLongFunction<Account> held, String what) {
    while (!open.isEmpty() && !pool.hasRoom(-leaving(held))) {
      Account largest = open.stream().max(Comparator.comparingLong(held)).orElseThrow();
      count(
          "closed the connection that used the most memory: %s exceed %d MiB"
              .formatted(what, pool.bytesMax() >> 20));
      evict(largest);
    }
  }

  /** What evicted connections are about to return. */
  private long leaving(ToLongFunction<Account> held) {
    return evicted.stream().mapToLong(held).sum();
  }

  private void evict(Account account) {
    open.remove(account);
    evicted.add(account);
    account.evict();
  }

  /** Logs at most one line a minute. */
  private void count(String event) {
    shed++;
    long now = System.nanoTime();
    if (now - quietUntilNanos >= 0) {
      quietUntilNanos = now + TimeUnit.MINUTES.toNanos(1);
      LOG.atWarn().addKeyValue("total", shed).log(event);
    }
  }

  synchronized void forget(Account account) {
    open.remove(account);
    evicted.remove(account);
    enforce();
  }

  long nextUse() {
    return uses.incrementAndGet();
  }

  Pool heap() {
    return heap;
  }

  Pool unsent() {
    return unsent;
  }

  Pool connections() {
    return connections;
  }

  Pool standing() {
    return standing;
  }

  public synchronized int openConnections() {
    return open.size();
  }

  /** How near the connections are to the first of their limits, on files and on memory. */
  public synchronized double connectionsRatio() {
    return Math.max(
        (double) open.size() / connectionsMax,
        (double) connections.bytes() / connections.bytesMax());
  }

  /** The memory of connections and calls, as a part of what admits new calls. */
  public double callsRatio() {
    return (double) standing.bytes() / standing.bytesMax();
  }

  public long heapBytes() {
    return heap.bytes();
  }

  /** Connections that were closed or refused because of a bound. */
  public synchronized long shed() {
    return shed;
  }
}
