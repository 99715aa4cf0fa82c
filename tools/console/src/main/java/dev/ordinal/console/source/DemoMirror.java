package dev.ordinal.console.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.console.view.DemoNodes;
import dev.ordinal.scheduler.stored.SchedulerRecord;
import dev.ordinal.scheduler.stored.StoreLayout;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** A mirror of the nodes, tasks and schedulers of {@code ordinal demo}. */
public final class DemoMirror implements AutoCloseable {
  /** The prefixes that it holds. */
  public static final List<Key> PREFIXES =
      List.of(StoreLayout.NODES, SchedulerRecord.ALL, StoreLayout.TASKS);

  private static final int PAST_MAX = 6;
  private static final long LOAD_SECONDS = 30;

  private final OrdinalClient client;
  private final Mirror mirror;
  private final Cache<Map.Entry<HistoryId, Long>, DemoNodes> past =
      Caffeine.newBuilder().maximumSize(PAST_MAX).build();
  private final AtomicBoolean changed = new AtomicBoolean();
  private volatile DemoNodes latest;

  DemoMirror(OrdinalClient client) {
    this.client = client;
    this.mirror = client.mirror(PREFIXES);
    try {
      mirror.listen(_ -> changed.set(true));
      this.latest =
          new DemoNodes(mirror.awaitCurrent().orTimeout(LOAD_SECONDS, TimeUnit.SECONDS).join());
    } catch (RuntimeException failure) {
      mirror.close();
      throw failure;
    }
  }

  public ReadView view() {
    return mirror.view();
  }

  /** The nodes at an order ID; empty: the latest. */
  public DemoNodes at(OptionalLong order) {
    return order.isEmpty()
        ? latest
        : past.get(
            Map.entry(view().history(), order.getAsLong()),
            at -> new DemoNodes(client.snapshot(Consistency.at(OrderId.of(at.getValue())))));
  }

  /** Prepares the latest nodes, if anything has changed. */
  void refresh() {
    if (changed.getAndSet(false)) {
      latest = new DemoNodes(mirror.view());
    }
  }

  @Override
  public void close() {
    mirror.close();
  }
}
