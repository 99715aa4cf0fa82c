package dev.ordinal.manager.program;

import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Subscription;
import dev.ordinal.manager.audit.ClusterAudit;
import dev.ordinal.manager.audit.Promises;
import dev.ordinal.manager.audit.RuleViolation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replays a store's journal from the first order ID and checks the rules for clusters after each
 * transaction. The store must have kept its whole journal.
 */
public final class Auditor implements AutoCloseable {
  /** One broken rule is usually reported after many transactions. */
  private static final int VIOLATIONS_MAX = 100;

  private final OrdinalClient client;
  private final ClusterAudit audit;
  private final List<RuleViolation> violations = new ArrayList<>();
  private final Subscription subscription;
  private long passed;
  private @Nullable RuntimeException end;

  private Auditor(OrdinalClient client, Promises promises) {
    this.client = client;
    this.audit = new ClusterAudit(promises);
    this.subscription = client.subscribe(OrderId.NONE, List.of(Key.of("ecs/")), new Reader());
  }

  /**
   * Begins.
   *
   * @param client is not closed by this class
   */
  public static Auditor start(OrdinalClient client, Promises promises) {
    return new Auditor(client, promises);
  }

  /**
   * Returns the first hundred violations. Waits until every transaction acknowledged before this
   * call is checked.
   *
   * @throws IllegalStateException if the journal cannot be followed
   */
  public List<RuleViolation> violations() throws InterruptedException {
    long last = client.snapshot().order().value();
    synchronized (this) {
      while (passed < last && end == null) {
        wait();
      }
      if (end != null) {
        throw new IllegalStateException("nothing is known after order ID " + passed, end);
      }
      return List.copyOf(violations);
    }
  }

  /** The last order ID that was checked. */
  public synchronized long passed() {
    return passed;
  }

  private synchronized void pass(long order, List<RuleViolation> found) {
    if (end == null) {
      found.stream().limit(VIOLATIONS_MAX - violations.size()).forEach(violations::add);
      passed = order;
      notifyAll();
    }
  }

  private synchronized void end(RuntimeException why) {
    end = end == null ? why : end;
    notifyAll();
  }

  /** Nothing passes after a record that cannot be read, so that none is skipped. */
  private final class Reader implements Subscription.Handler {
    @Override
    public void accept(JournalRecord record) {
      try {
        pass(record.order().value(), audit.after(record));
      } catch (RuntimeException failure) {
        end(failure);
      }
    }

    @Override
    public void onProgress(OrderId order) {
      pass(order.value(), List.of());
    }

    @Override
    public void onEnd(OrdinalException cause) {
      end(cause);
    }
  }

  @Override
  public void close() {
    subscription.close();
  }
}
