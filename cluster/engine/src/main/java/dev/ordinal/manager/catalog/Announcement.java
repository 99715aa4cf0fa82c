package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.common.Host;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.SchedulerFigures;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Publishes a scheduler's figures: a record in the store that disappears with its process. For one
 * thread at a time.
 */
@Internal
public final class Announcement implements AutoCloseable {
  /** The least time between two writes, as each one reaches everybody who follows the clusters. */
  private static final long PAUSE_NANOS = 1_000_000_000;

  /** Ends the name of the record of a custom scheduler of jobs. */
  static final String OF_PLANS = "-plans";

  private final Host host;
  private final LeasedRecords records;
  private final Key key;
  private @Nullable SchedulerFigures told;
  private long toldAtNanos;

  Announcement(OrdinalClient client, String scheduler) {
    this(
        client.host(),
        new LeasedRecords(client),
        Keys.SCHEDULERS.key(scheduler + "-" + client.host().randomUuid()));
  }

  private Announcement(Host host, LeasedRecords records, Key key) {
    this.host = host;
    this.toldAtNanos = host.nanoTime() - PAUSE_NANOS;
    this.records = records;
    this.key = key;
  }

  /** Returns the one to use in place of this, for a scheduler that sends plans for jobs. */
  public Announcement ofPlans() {
    return new Announcement(host, records, Keys.SCHEDULERS.key(name() + OF_PLANS));
  }

  /** Returns whether a scheduler runs in a cluster, and none of its name uses the kit. */
  public static boolean onlySendsPlans(Catalog seen, String cluster, String scheduler) {
    List<SchedulerFigures> named =
        seen.schedulers().stream()
            .filter(each -> each.scheduler().equals(scheduler))
            .filter(each -> each.cluster() == null || cluster.equals(each.cluster()))
            .toList();
    return !named.isEmpty() && named.stream().allMatch(each -> seen.copies(each).isEmpty());
  }

  /** The name of the record, which is different for each copy. */
  public String name() {
    return Keys.last(key);
  }

  /**
   * Publishes {@code figures} if {@code seen} has others or none, as after a lost lease, and the
   * last write is long enough ago; otherwise the next call does it.
   */
  public void tell(SchedulerFigures figures, Catalog seen) {
    long now = host.nanoTime();
    if (now - toldAtNanos >= PAUSE_NANOS
        && (!figures.equals(told) || seen.view().get(key).isEmpty())) {
      records.enter(key, Documents.write(figures));
      told = figures;
      toldAtNanos = now;
    }
  }

  /** Deletes the record. */
  @Override
  public void close() {
    records.close();
  }
}
