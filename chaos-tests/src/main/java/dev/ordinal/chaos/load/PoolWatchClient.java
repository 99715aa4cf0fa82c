package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.PoolJudge;
import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Pool;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.simulation.conditions.Chance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client that watches all pools, and records its views. Like a scheduler with an index of its
 * own, it builds each from the previous one and the changes.
 */
final class PoolWatchClient implements Callable<@Nullable Void> {
  private static final long WAIT_MILLIS = 500;
  private static final long DELAY_MILLIS_MAX = 50;

  private final int number;
  private final boolean waits;
  private final LoadContext context;
  private final Chance chance;
  private final Map<Key, Pool> pools = new TreeMap<>();
  private PoolWatch.@Nullable View last;

  /** One that {@code waits} asks for current views, and so follows the leader. */
  PoolWatchClient(int number, boolean waits, LoadContext context, Chance chance) {
    this.number = number;
    this.waits = waits;
    this.context = context;
    this.chance = chance;
  }

  @Override
  public @Nullable Void call() throws InterruptedException {
    List<Key> prefixes = List.of(ClientTerms.key(PoolJudge.POOLS));
    Duration delay = Duration.ofMillis(chance.between(0L, DELAY_MILLIS_MAX));
    try (OrdinalClient client = ClientProfile.PATIENT.connect(context.addresses());
        PoolWatch watch = client.watchPools(prefixes, delay)) {
      while (context.rest(chance, LoadClient.REST_MILLIS_MAX)) {
        long began = System.nanoTime();
        PoolWatch.View current = waits ? awaitCurrent(watch) : null;
        record(current == null ? watch.peek() : current, current != null, began);
      }
    }
    return null;
  }

  /** Returns null if the store does not answer in time. */
  private static PoolWatch.@Nullable View awaitCurrent(PoolWatch watch)
      throws InterruptedException {
    try {
      return watch.awaitCurrent().orTimeout(WAIT_MILLIS, TimeUnit.MILLISECONDS).get();
    } catch (ExecutionException unanswered) {
      return null;
    }
  }

  private void record(PoolWatch.View view, boolean isCurrent, long began) {
    if (view.order().equals(OrderId.NONE) || (view.equals(last) && !isCurrent)) {
      return;
    }
    if (last == null) {
      pools.putAll(view.pools());
    } else if (view.order().isBefore(last.order())) {
      throw new IllegalStateException("the watch went back from %s to %s".formatted(last, view));
    } else {
      view.changesSince(last).forEach(each -> pools.compute(each.key(), (_, _) -> each.after()));
    }
    if (!pools.equals(view.pools())) {
      throw new IllegalStateException(
          "the changes lead to %s, but the view has %s".formatted(pools, view.pools()));
    }
    last = view;
    List<SeenRow> rows = new ArrayList<>();
    pools.forEach(
        (key, pool) -> rows.add(SeenRow.watched(ClientTerms.text(key), PoolTerms.content(pool))));
    Span span = new Span(number, began, System.nanoTime());
    Reading reading = new Reading(view.order().value(), List.of(PoolJudge.KEYS));
    context.recorder().did(new SeenOperation.Read(span, isCurrent, reading, rows));
  }
}
