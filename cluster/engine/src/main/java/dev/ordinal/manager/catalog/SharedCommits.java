package dev.ordinal.manager.catalog;

import dev.ordinal.client.Group;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Policy;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Transaction;
import dev.ordinal.common.Host;
import dev.ordinal.common.Internal;
import dev.ordinal.common.Mailbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Stores the new rows of concurrent requests by group commit. Each request is a group with its own
 * reads and {@link ChangeRecord}, and those of one caller share a transaction. The queue is bounded
 * by the callers, who all wait.
 */
@Internal
public final class SharedCommits {
  /**
   * After concurrent requests, the next commit waits this long for as many. A lone one never waits.
   */
  private static final Duration GATHERING_MAX = Duration.ofMillis(15);

  private final ClusterStore store;
  private final Host host;
  private final Mailbox<Request> waiting;

  /** The rows of the unfinished requests. Guards itself and {@link #isRunning}. */
  private final Set<Key> rows = new HashSet<>();

  private boolean isRunning;

  /** What the groups of one transaction have in common. */
  private record Origin(HistoryId history, Map<String, String> labels) {}

  /** {@code order} completes empty if the group is certainly not committed. */
  private record Request(
      Origin origin, ReadView view, Group group, CompletableFuture<OptionalLong> order) {}

  private SharedCommits(ClusterStore store) {
    this.store = store;
    this.host = store.host();
    this.waiting = new Mailbox<>(host, Integer.MAX_VALUE);
  }

  /**
   * As {@link Clusters#change}, for a body that writes only {@code row} and rows that belong to it,
   * and reads no other new row.
   */
  public static <T> T create(Clusters store, String cluster, Key row, Function<Draft, T> body) {
    if (!(store instanceof ClusterStore mirrored)) {
      return store.change(body);
    }
    return attempt(mirrored, cluster, row, body).orElseGet(() -> store.change(body));
  }

  /** Tries a change once, on the local copy. Empty: nothing has changed, for whatever reason. */
  private static <T> Optional<T> attempt(
      ClusterStore store, String cluster, Key row, Function<Draft, T> body) {
    Catalog seen = store.latest();
    GroupView writes = new GroupView(seen.view());
    T result;
    try {
      result = body.apply(new Draft(writes, seen.documents()));
    } catch (RuntimeException perhapsOutdated) {
      return Optional.empty();
    }
    Map<String, String> all = new TreeMap<>(store.labels());
    Attribution.of(store.client())
        .ifPresent(caller -> {
          all.putAll(caller.labels());
          caller.recordOf(List.of(writes.group())).ifPresent(writes::operation);
        });
    Origin origin = new Origin(seen.view().history(), all);
    OptionalLong order =
        seen.documents()
            .ofCluster(cluster, SharedCommits.class, () -> new SharedCommits(store))
            .commit(
                row, new Request(origin, seen.view(), writes.group(), new CompletableFuture<>()));
    order.ifPresent(store::await);
    return order.isPresent() ? Optional.of(result) : Optional.empty();
  }

  private OptionalLong commit(Key row, Request request) {
    synchronized (rows) {
      if (!rows.add(row)) {
        return OptionalLong.empty(); // The groups of a transaction do not conflict with each other.
      }
      waiting.offer(request);
      if (!isRunning) {
        host.start("shared-commits", Thread.ofVirtual().factory(), this::run);
        isRunning = true;
      }
    }
    try {
      return host.join(request.order);
    } catch (CompletionException failure) {
      throw switch (failure.getCause()) {
        case OrdinalException cause -> StoreErrors.failed(cause);
        case RuntimeException cause -> cause;
        case null, default -> failure;
      };
    } finally {
      synchronized (rows) {
        rows.remove(row);
      }
    }
  }

  private void run() {
    for (List<Request> batch = next(0); !batch.isEmpty(); batch = next(batch.size())) {
      try {
        transactions(batch).stream().map(this::sendOrReturn).toList().forEach(host::join);
      } catch (RuntimeException | Error failure) {
        batch.forEach(request -> request.order.completeExceptionally(failure));
      }
    }
  }

  /** Returns the next requests. The callers that were just {@code answered} may come again. */
  private List<Request> next(int answered) {
    List<Request> batch = new ArrayList<>(waiting.drain());
    int expected = answered + batch.size();
    long endNanos = host.nanoTime() + GATHERING_MAX.toNanos();
    try {
      while (expected > 1
          && batch.size() < expected
          && waiting.await(Duration.ofNanos(Math.max(0, endNanos - host.nanoTime())))) {
        batch.addAll(waiting.drain());
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
    synchronized (rows) {
      batch.addAll(waiting.drain());
      isRunning = !batch.isEmpty();
    }
    return batch;
  }

  /** Divides requests so that each transaction uses at most half of each limit. */
  private static List<List<Request>> transactions(List<Request> batch) {
    Map<Origin, List<Request>> byOrigin = new LinkedHashMap<>();
    batch.forEach(each -> byOrigin.computeIfAbsent(each.origin, _ -> new ArrayList<>()).add(each));
    List<List<Request>> all = new ArrayList<>();
    for (List<Request> alike : byOrigin.values()) {
      List<Request> some = new ArrayList<>();
      TransactionSize sum = TransactionSize.ZERO;
      for (Request each : alike) {
        TransactionSize size = TransactionSize.of(each.group);
        sum = sum.plus(size);
        if (some.isEmpty() || !sum.plus(sum).isAllowed()) {
          some = new ArrayList<>();
          all.add(some);
          sum = size;
        }
        some.add(each);
      }
    }
    return all;
  }

  /** Returns requests that cannot be sent together to their callers, who then commit alone. */
  private CompletableFuture<Void> sendOrReturn(List<Request> requests) {
    try {
      return send(requests);
    } catch (IllegalArgumentException overALimit) {
      requests.forEach(each -> each.order.complete(OptionalLong.empty()));
      return CompletableFuture.completedFuture(null);
    }
  }

  /** The oldest view stands for all: a key that is unchanged since then is so in the others too. */
  private CompletableFuture<Void> send(List<Request> requests) {
    Request oldest =
        Collections.min(requests, Comparator.comparingLong(each -> each.view.order().value()));
    Transaction.Builder transaction =
        Transaction.reading(oldest.view.history(), oldest.view.order())
            .policy(Policy.incremental());
    oldest.origin.labels.forEach(transaction::label);
    requests.forEach(each -> transaction.group(each.group));
    return store
        .client()
        .commitAsync(transaction.build())
        .thenAccept(outcome -> settle(requests, outcome));
  }

  private static void settle(List<Request> requests, Outcome outcome) {
    for (int index = 0; index < requests.size(); index++) {
      CompletableFuture<OptionalLong> order = requests.get(index).order;
      if (outcome instanceof Outcome.Unknown
          || (outcome instanceof Outcome.NotAccepted refusal && !refusal.isStoreFull())) {
        order.completeExceptionally(StoreErrors.unavailable(outcome.toString()));
      } else if (outcome instanceof Outcome.Committed done
          && done.groups().get(index).isAccepted()) {
        order.complete(OptionalLong.of(done.order().value()));
      } else {
        order.complete(OptionalLong.empty());
      }
    }
  }
}
