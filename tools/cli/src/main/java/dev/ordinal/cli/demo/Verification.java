package dev.ordinal.cli.demo;

import com.google.common.base.Throwables;
import dev.ordinal.cli.print.Shown;
import dev.ordinal.client.Change;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Row;
import dev.ordinal.client.Subscription;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.run.Schedulers;
import dev.ordinal.demo.run.StoreFailure;
import dev.ordinal.local.Digests;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Checks the replicas' content against the placements that were acknowledged to the schedulers. It
 * uses none of the schedulers' own counts.
 */
final class Verification {
  private final Schedulers schedulers;
  private final List<String> addresses;
  private final List<String> faults = new ArrayList<>();

  /**
   * The result of the checks.
   *
   * @param order everything was compared at this order ID
   * @param digests of the journal at {@code order}, by address
   * @param faults descriptions of the faults; empty if there are none
   */
  record Result(OrderId order, Map<String, String> digests, List<String> faults) {
    Result {
      faults = List.copyOf(faults);
    }

    boolean verified() {
      return faults.isEmpty();
    }
  }

  Verification(Schedulers schedulers, List<String> addresses) {
    this.schedulers = schedulers;
    this.addresses = addresses;
  }

  /**
   * {@code acknowledged}: every placement that a scheduler was told is committed, unless it was
   * preempted.
   */
  Result verify(OrdinalClient client, List<Placement> acknowledged, Set<PendingTask> preempted)
      throws InterruptedException {
    OrderId order = client.snapshot(Consistency.linearizable()).order();
    Map<String, String> digests = new LinkedHashMap<>();
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      // The killed replica is still starting, so nothing waits for it until the end.
      CompletionService<Content> arriving = new ExecutorCompletionService<>(threads);
      List<Future<Content>> contents =
          addresses.stream()
              .map(address -> arriving.submit(() -> content(client, address, order)))
              .toList();
      checkPlacedOnce(client, order, preempted);
      Content first = await(arriving.take());
      faults.addAll(schedulers.faults(first.rows(), acknowledged));
      for (Future<Content> each : contents) {
        Content content = await(each);
        digests.put(content.address(), content.digest());
        if (!content.rows().equals(first.rows())) {
          faults.add(
              "%s holds other rows than %s at order ID %s"
                  .formatted(content.address(), first.address(), order));
        }
      }
    } finally {
      threads.shutdownNow();
    }
    if (new LinkedHashSet<>(digests.values()).size() != 1) {
      faults.add("the replicas' digests differ at order ID %s: %s".formatted(order, digests));
    }
    return new Result(order, digests, faults);
  }

  /** What one replica holds. */
  private record Content(String address, String digest, List<Row> rows) {}

  private static Content content(OrdinalClient client, String address, OrderId order)
      throws InterruptedException {
    String digest = Shown.hex(Digests.at(client, address, order, BusyMachine.PATIENCE));
    return new Content(address, digest, rows(address, order));
  }

  private static Content await(Future<Content> content) throws InterruptedException {
    try {
      return content.get();
    } catch (ExecutionException failed) {
      Throwables.throwIfUnchecked(Objects.requireNonNullElse(failed.getCause(), failed));
      throw new IllegalStateException("cannot read a replica", failed);
    }
  }

  private static List<Row> rows(String address, OrderId order) {
    try (OrdinalClient one =
            BusyMachine.patientClient(List.of(address)).name("verification").build();
        Stream<Row> scan = one.snapshot(Consistency.at(order)).scan(KeyRange.all())) {
      return scan.toList();
    }
  }

  /** Replays the journal: each task is written once, and changed only if it was preempted. */
  private void checkPlacedOnce(OrdinalClient client, OrderId order, Set<PendingTask> preempted)
      throws InterruptedException {
    Map<Key, Integer> writes = new TreeMap<>();
    CompletableFuture<Void> all = new CompletableFuture<>();
    Subscription.Handler count =
        new Subscription.Handler() {
          @Override
          public void accept(JournalRecord record) {
            for (Change change : record.changes()) {
              writes.merge(change.key(), 1, Integer::sum);
            }
            onProgress(record.order());
          }

          @Override
          public void onProgress(OrderId through) {
            if (!through.isBefore(order)) {
              all.complete(null);
            }
          }

          @Override
          public void onEnd(OrdinalException cause) {
            all.completeExceptionally(cause);
          }
        };
    try (Subscription _ = client.subscribe(OrderId.NONE, List.of(schedulers.taskPrefix()), count)) {
      all.get(BusyMachine.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new StoreFailure("it has not sent its journal through order ID " + order, e);
    } catch (ExecutionException e) {
      faults.add("the journal could not be replayed through order ID %s: %s".formatted(order, e));
      return;
    }
    // A victim is told to stop, and then ends.
    preempted.forEach(task -> writes.merge(schedulers.key(task), -2, Integer::sum));
    writes.forEach((key, times) -> {
      if (times != 1) {
        faults.add("%s was written %,d times".formatted(key, times));
      }
    });
  }
}
