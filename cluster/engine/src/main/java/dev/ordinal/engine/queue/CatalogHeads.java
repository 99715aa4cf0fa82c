package dev.ordinal.engine.queue;

import dev.ordinal.client.Row;
import dev.ordinal.engine.queue.plan.PublishedHeads;
import dev.ordinal.engine.queue.plan.QueueHead;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.QueueHeadRows;
import dev.ordinal.manager.model.Moment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the heads of a cluster's queues from one catalog. For one thread. */
public final class CatalogHeads implements PublishedHeads {
  private final Catalog seen;
  private final String cluster;
  private final QueueMemory memory;
  private final Moment now;
  private final Map<String, Row> rows;
  private final Map<String, QueueHead> parsed = new HashMap<>();
  private final List<String> live;

  CatalogHeads(Catalog seen, String cluster, QueueMemory memory, Moment now) {
    this.seen = seen;
    this.cluster = cluster;
    this.memory = memory;
    this.now = now;
    this.rows = QueueHeadRows.in(seen, cluster);
    this.live = memory.stalls().live(rows.keySet(), this::of, now);
  }

  /** Returns the work in all heads of a cluster. */
  public static Stream<WaitingWork> work(Catalog seen, String cluster) {
    return seen.documents()
        .readable(QueueHeadRows.in(seen, cluster).values().stream(), HeadRow.Parsed.class)
        .flatMap(row -> row.value().head().work().stream());
  }

  @Override
  public List<String> schedulers() {
    return live;
  }

  /** A row is ignored if it is unreadable, or speaks for another scheduler. */
  @Override
  public QueueHead of(String scheduler) {
    return parsed.computeIfAbsent(
        scheduler,
        _ ->
            Optional.ofNullable(rows.get(scheduler))
                .flatMap(row -> seen.documents().tryRead(row, HeadRow.Parsed.class))
                .map(HeadRow.Parsed::head)
                .filter(head ->
                    head.work().stream()
                        .allMatch(each -> each.entitlement().scheduler().equals(scheduler)))
                .orElse(QueueHead.EMPTY));
  }

  @Override
  public Set<String> fitting(Shape shape) {
    return memory.fitting().of(shape, seen.fleet(cluster));
  }

  @Override
  public void waitedFor(WaitingWork rival) {
    memory.stalls().waitedFor(rival, now);
  }

  @Override
  public void foundBlocked(String scheduler) {
    memory.stalls().foundBlocked(scheduler);
  }
}
