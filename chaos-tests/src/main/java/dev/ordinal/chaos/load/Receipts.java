package dev.ordinal.chaos.load;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.chaos.history.JournalEntry;
import dev.ordinal.chaos.workload.Workload;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The outcomes of clients that write outside {@link Workload#KEYS}, where the judges do not look.
 * Each transaction also puts a key of its own, its receipt, so that its loss would show.
 */
public final class Receipts {
  private static final AtomicInteger OWNERS = new AtomicInteger();

  private final String prefix = "%s/%d/".formatted(Workload.KEYS.until(), OWNERS.incrementAndGet());
  private final AtomicInteger sent = new AtomicInteger();
  private final Multiset<Class<? extends Outcome>> outcomes = ConcurrentHashMultiset.create();
  private final Set<Key> acknowledged = ConcurrentHashMap.newKeySet();

  Receipts() {}

  /** A key or prefix that nobody else uses. */
  Key key(String name) {
    return Key.of(prefix + name);
  }

  CompletableFuture<Outcome> commit(OrdinalClient client, Transaction.Builder transaction) {
    Key receipt = key("receipt/" + sent.incrementAndGet());
    transaction.label(ClientTerms.ID, JournalEntry.NEIGHBOUR).put(receipt, Value.of(""));
    return client
        .commitAsync(transaction.build())
        .thenApply(outcome -> {
          if (outcome.isCommitted()) {
            acknowledged.add(receipt);
          }
          outcomes.add(outcome.getClass());
          return outcome;
        });
  }

  public int sent() {
    return sent.get();
  }

  public int count(Class<? extends Outcome> outcome) {
    return outcomes.count(outcome);
  }

  /** Counts the acknowledged transactions that the store does not have. */
  int missing(OrdinalClient client) {
    Set<Key> missing = new HashSet<>(acknowledged);
    client
        .snapshot()
        .scan(KeyRange.prefix(key("receipt/")))
        .forEach(row -> missing.remove(row.key()));
    return missing.size();
  }
}
