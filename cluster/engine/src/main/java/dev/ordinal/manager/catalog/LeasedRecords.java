package dev.ordinal.manager.catalog;

import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.common.Backoff;
import dev.ordinal.common.Host;
import dev.ordinal.common.Mutex;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records that exist as long as this process runs: they share a lease. A write or deletion that
 * fails is repeated in the background.
 */
final class LeasedRecords implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeasedRecords.class);
  private static final Duration TTL = Duration.ofSeconds(10);
  private static final Duration PAUSE_MIN = Duration.ofMillis(250);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(4);

  private final OrdinalClient client;
  private final Host host;
  private final boolean deletesAny;

  private final Map<Key, Value> records = new TreeMap<>();

  /** The keys whose rows may differ from {@link #records}, with the value that each may have. */
  private final SequencedMap<Key, Value> unsettled = new LinkedHashMap<>();

  /** The deletions that have failed. One key can have several, as its row may have any of them. */
  private final SequencedSet<Map.Entry<Key, Value>> undeleted = new LinkedHashSet<>();

  private Host.@Nullable Worker repairer;

  /** Guards {@link #lease}, also while the store is asked for one. */
  private final Mutex granting;

  private volatile @Nullable Lease lease;

  private volatile boolean closed;

  LeasedRecords(OrdinalClient client) {
    this(client, false);
  }

  /** With {@code deletesAny}, a deletion also removes what another program has written. */
  LeasedRecords(OrdinalClient client, boolean deletesAny) {
    this.deletesAny = deletesAny;
    this.client = client;
    this.host = client.host();
    this.granting = new Mutex(host);
  }

  /** Writes a record, now or as soon as the store takes it. */
  void enter(Key key, Value value) {
    synchronized (this) {
      records.put(key, value);
    }
    boolean _ = settle(key, value);
  }

  /** Deletes a record if it still has this value. */
  void leave(Key key, Value value) {
    synchronized (this) {
      records.remove(key, value);
    }
    boolean _ = withdraw(key, value);
  }

  /** Writes a record in the background. A later value may replace it before that. */
  synchronized void enterLater(Key key, Value value) {
    records.put(key, value);
    repairLater(Map.of(key, value));
  }

  /** Deletes a record in the background, if there is one. */
  synchronized void leaveLater(Key key) {
    Value last = records.remove(key);
    if (last != null) {
      repairLater(Map.of(key, last));
    }
  }

  synchronized Map<Key, Value> all() {
    return new TreeMap<>(records);
  }

  /** Whether the lease is certain to be alive. */
  boolean isHeld() {
    Lease present = lease;
    return present != null && present.isHeld();
  }

  private synchronized @Nullable Value value(Key key) {
    return records.get(key);
  }

  /**
   * Makes the row equal to the record, or leaves that to the repairer and returns false.
   *
   * @param stored what the row may have; it is deleted if there is no record
   */
  private boolean settle(Key key, Value stored) {
    Value written = stored;
    boolean isDone;
    Value present;
    do {
      present = value(key);
      written = present == null ? written : present;
      isDone = present == null ? withdraw(key, written) : write(key, present);
    } while (isDone && isOverlooked(key, present));
    if (!isDone) {
      repairLater(Map.of(key, written));
    }
    return isDone;
  }

  /** Returns whether a record has changed, and waits for no later turn of the repairer. */
  private synchronized boolean isOverlooked(Key key, @Nullable Value settled) {
    return !Objects.equals(settled, records.get(key))
        && !(deletesAny && unsettled.containsKey(key));
  }

  private boolean write(Key key, Value value) {
    Lease held = granting.<@Nullable Lease>call(this::lease);
    if (held == null) {
      return false;
    }
    Outcome outcome =
        client.commit(
            Transaction.blind()
                .operation(Operation.put(key, value, Tenure.leased(held)).asBlind())
                .build());
    if (!outcome.isCommitted() && !closed) {
      LOG.atWarn().addKeyValue("key", key).addKeyValue("outcome", outcome).log("not announced");
    }
    return outcome.isCommitted();
  }

  /**
   * Returns whether the row is known not to have this value any more; else the repairer sees to it.
   */
  private boolean withdraw(Key key, Value value) {
    Outcome outcome =
        client.commit(
            Transaction.blind()
                .require(deletesAny ? Guard.exists(key) : Guard.valueEquals(key, value))
                .operation(Operation.delete(key).asBlind())
                .build());
    boolean isDone = outcome.isCommitted() || outcome instanceof Outcome.Refused;
    if (!isDone) {
      synchronized (this) {
        undeleted.add(Map.entry(key, value));
        repairLater(Map.of());
      }
    }
    return isDone;
  }

  /** The lease, or a new one; null if the store grants none now, or this is closed. */
  private @Nullable Lease lease() {
    if (closed) {
      return null;
    }
    if (lease == null || !lease.isHeld()) {
      lease = null;
      try {
        Lease granted = client.lease(TTL);
        lease = granted;
        var _ = granted.lost().thenAccept(this::renew);
      } catch (OrdinalException failure) {
        if (closed || failure.kind() == OrdinalException.Kind.CLOSED) {
          closed = true;
          return null;
        }
        LOG.atWarn()
            .addKeyValue("why", failure.getMessage())
            .log("no lease from the store; this process and its agents seem gone");
      }
    }
    return lease;
  }

  /** Writes all records again after their lease was lost. */
  private synchronized void renew(String why) {
    if (!closed) {
      LOG.atWarn().addKeyValue("why", why).addKeyValue("records", records.size()).log("lease lost");
      repairLater(records);
    }
  }

  private synchronized void repairLater(Map<Key, Value> rows) {
    unsettled.putAll(rows);
    if (repairer == null && !closed) {
      repairer = host.start("leased-records", Thread.ofVirtual().factory(), this::repair);
    }
  }

  private void repair() {
    Backoff backoff = new Backoff(PAUSE_MIN, PAUSE_MAX, host.random());
    try {
      for (var row = nextUnsettled(); row != null; row = nextUnsettled()) {
        if (settle(row.getKey(), row.getValue())) {
          settled(row);
        } else {
          host.sleep(backoff.next());
        }
      }
    } catch (InterruptedException closing) {
      // The rows end with their lease.
    }
  }

  private synchronized void settled(Map.Entry<Key, Value> row) {
    undeleted.remove(row);
  }

  /** Null ends the repairer. */
  private synchronized Map.@Nullable Entry<Key, Value> nextUnsettled() {
    if (closed || (unsettled.isEmpty() && undeleted.isEmpty())) {
      repairer = null;
      return null;
    }
    return unsettled.isEmpty() ? undeleted.getFirst() : unsettled.pollFirstEntry();
  }

  @Override
  public void close() {
    // Set before taking the lock, which a request for a new lease may hold for a while.
    closed = true;
    Host.Worker last;
    synchronized (this) {
      last = repairer;
    }
    if (last != null) {
      last.interrupt();
    }
    Lease held = granting.<@Nullable Lease>call(() -> lease);
    if (held != null) {
      held.close();
    }

    if (last != null) {
      host.join(last.ended());
    }
  }
}
