package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.common.Host;
import dev.ordinal.common.Internal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Publishes why the jobs of a custom scheduler wait. The row has a lease, so it ends with its
 * writer. For one thread at a time.
 */
@Internal
public final class PlanReasons implements AutoCloseable {
  /** Stands for the name of each job without a reason of its own. */
  public static final String OTHERS = "";

  /** The row has the first reasons, up to this many characters. */
  private static final int CHARACTERS_MAX = 50_000;

  /** The least time between two writes, as each reaches everybody who follows the clusters. */
  private static final long PAUSE_NANOS = 2_000_000_000;

  private static final Shelf<Stored> SHELF = new Shelf<>("plan-reasons", Stored.class);

  private final Host host;
  private final LeasedRecords records;
  private final Key key;
  private Map<String, String> written = Map.of();
  private long writtenNanos;

  record Stored(Map<String, String> byJob) {}

  public PlanReasons(OrdinalClient client, String cluster, String scheduler) {
    this.host = client.host();
    this.records = new LeasedRecords(client);
    this.key = SHELF.in(cluster).key(scheduler);
    this.writtenNanos = host.nanoTime() - PAUSE_NANOS;
  }

  public static Optional<String> find(Catalog seen, String cluster, String scheduler, String job) {
    return seen.on(SHELF.in(cluster), scheduler)
        .map(Stored::byJob)
        .map(all -> all.getOrDefault(job, all.get(OTHERS)));
  }

  /** Writes the reasons if they have changed and the pause is over. Repeat the call. */
  public void publish(SequencedMap<String, String> byJob, Catalog seen) {
    boolean isStored =
        byJob.equals(written) && (byJob.isEmpty() || seen.view().get(key).isPresent());
    if (isStored || host.nanoTime() - writtenNanos < PAUSE_NANOS) {
      return;
    }
    written = byJob;
    writtenNanos = host.nanoTime();
    Map<String, String> first = new LinkedHashMap<>();
    int characters = 0;
    for (Map.Entry<String, String> reason : byJob.entrySet()) {
      characters += reason.getKey().length() + reason.getValue().length();
      if (characters <= CHARACTERS_MAX) {
        first.put(reason.getKey(), reason.getValue());
      }
    }
    if (first.isEmpty()) {
      records.leaveLater(key);
    } else {
      records.enterLater(key, Documents.write(new Stored(first)));
    }
  }

  @Override
  public void close() {
    records.close();
  }
}
