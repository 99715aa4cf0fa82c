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
import dev.ordinal.common.Host;
import dev.ordinal.common.Mutex;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records that exist as long as this process runs: they share a lease. */
final class LeasedRecords implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeasedRecords.class);
  private static final Duration TTL = Duration.ofSeconds(10);

  private final OrdinalClient client;
  private final Host host;

  private final Map<Key, Value> records = new TreeMap<>();

  /** Guards {@link #lease}, also while the store is asked for one. */
  private final Mutex granting;

  private @Nullable Lease lease;
  private volatile Host.@Nullable Worker renewal;
  private volatile boolean closed;

  LeasedRecords(OrdinalClient client) {
    this.client = client;
    this.host = client.host();
    this.granting = new Mutex(host);
  }

  /** Writes a record, at the latest when the next lease is granted. */
  void enter(Key key, Value value) {
    synchronized (this) {
      records.put(key, value);
    }
    boolean _ = announce(key);
  }

  /** Deletes a record if it still has this value. */
  void leave(Key key, Value value) {
    synchronized (this) {
      records.remove(key, value);
    }
    withdraw(key, value);
  }

  private synchronized @Nullable Value value(Key key) {
    return records.get(key);
  }

  /**
   * Writes the key's value, and again if it changes meanwhile.
   *
   * @return false if there is no lease now
   */
  private boolean announce(Key key) {
    Lease held = granting.<@Nullable Lease>call(this::lease);
    if (held == null) {
      return false;
    }
    Value written = null;
    Value present = value(key);
    while (present != null && !Objects.equals(present, written)) {
      write(key, present, held);
      written = present;
      present = value(key);
    }
    if (present == null && written != null) {
      withdraw(key, written);
    }
    return true;
  }

  private void write(Key key, Value value, Lease held) {
    Outcome outcome =
        client.commit(
            Transaction.blind()
                .operation(Operation.put(key, value, Tenure.leased(held)).asBlind())
                .build());
    if (!outcome.isCommitted()) {
      LOG.atWarn().addKeyValue("key", key).addKeyValue("outcome", outcome).log("not announced");
    }
  }

  private void withdraw(Key key, Value value) {
    Outcome _ =
        client.commit(
            Transaction.blind()
                .require(Guard.valueEquals(key, value))
                .operation(Operation.delete(key).asBlind())
                .build());
  }

  /** The lease, or a new one; null if the store grants none now, or this is closed. */
  private @Nullable Lease lease() {
    if (lease == null && !closed) {
      try {
        Lease granted = client.lease(TTL);
        lease = granted;
        var _ = granted.lost().thenAccept(this::renewSoon);
      } catch (OrdinalException failure) {
        LOG.atWarn()
            .setCause(failure)
            .log("no lease from the store; this process and its agents seem gone");
      }
    }
    return lease;
  }

  private void renewSoon(String why) {
    if (!closed) {
      renewal = host.start("lease-renewal", Thread.ofVirtual().factory(), () -> renew(why));
    }
  }

  /**
   * Writes all records again after the lease was lost, for example because the store was
   * unavailable.
   */
  private void renew(String why) {
    granting.run(() -> lease = null);
    List<Key> present;
    synchronized (this) {
      present = List.copyOf(records.keySet());
    }
    LOG.atWarn().addKeyValue("why", why).addKeyValue("records", present.size()).log("lease lost");
    // Without a lease, they are written again with their next values, such as heartbeats.
    boolean _ = present.stream().allMatch(this::announce);
  }

  @Override
  public void close() {
    // Set before taking the lock, which a request for a new lease may hold for a while.
    closed = true;
    Lease held = granting.<@Nullable Lease>call(() -> lease);
    if (held != null) {
      held.close();
    }
    Host.Worker last = renewal;
    if (last != null) {
      host.join(last.ended());
    }
  }
}
