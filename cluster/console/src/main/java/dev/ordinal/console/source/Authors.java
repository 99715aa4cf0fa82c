package dev.ordinal.console.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.JournalRange;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Snapshot;
import dev.ordinal.console.view.Authorship;
import dev.ordinal.console.view.Contention;
import dev.ordinal.manager.catalog.ClusterStore;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Looks up who committed a transaction, and who won a conflict. Within one history, neither
 * changes.
 */
public final class Authors {
  /** How long a read of the journal may take. */
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final int REMEMBERED_MAX = 4_096;

  /** For one page; the others follow with the next ones. */
  private static final int LOOKUPS_MAX = 40;

  private static final String NO_SCHEDULER = "another client";

  private final OrdinalClient client;
  private final Cache<Long, Authorship> authors =
      Caffeine.newBuilder().maximumSize(REMEMBERED_MAX).build();
  private final Cache<Contention.Defeat, Optional<String>> winners =
      Caffeine.newBuilder().maximumSize(REMEMBERED_MAX).build();

  Authors(OrdinalClient client) {
    this.client = client;
  }

  /** Empty if the transaction did not change {@code key}, or its record cannot be read any more. */
  public Optional<Authorship> of(long order, Optional<Key> key) {
    if (order > 0 && authors.getIfPresent(order) == null) {
      try {
        new JournalRange(OrderId.of(order - 1), OrderId.of(order), key.stream().toList())
            .forEach(
                client,
                TIMEOUT,
                (record, stamp) -> authors.put(order, Authorship.of(record, stamp)));
      } catch (OrdinalException e) {
        requireFinal(e);
      }
    }
    return Optional.ofNullable(authors.getIfPresent(order));
  }

  /** The winners of the latest of these defeats, and of those that were looked up before. */
  public Map<Contention.Defeat, String> winners(List<Contention.Defeat> defeats) {
    defeats.stream()
        .distinct()
        .filter(defeat -> winners.getIfPresent(defeat) == null)
        .sorted(Comparator.comparingLong(Contention.Defeat::order).reversed())
        .limit(LOOKUPS_MAX)
        .forEach(defeat -> winners.put(defeat, winner(defeat)));
    Map<Contention.Defeat, String> known = new HashMap<>();
    winners
        .getAllPresent(defeats)
        .forEach((defeat, winner) -> winner.ifPresent(name -> known.put(defeat, name)));
    return known;
  }

  private Optional<String> winner(Contention.Defeat defeat) {
    Optional<Key> key = Optional.of(defeat.key()).filter(text -> !text.isEmpty()).map(Key::of);
    try {
      Snapshot then = client.snapshot(Consistency.at(OrderId.of(defeat.order())));
      long order =
          key.flatMap(then::get).map(row -> row.modifiedAt().value()).orElse(defeat.order());
      return of(order, key)
          .map(by -> by.labels().getOrDefault(ClusterStore.SCHEDULER_LABEL, NO_SCHEDULER));
    } catch (OrdinalException e) {
      requireFinal(e);
      return Optional.empty();
    }
  }

  private static void requireFinal(OrdinalException e) {
    if (e.kind() != OrdinalException.Kind.OUT_OF_RANGE
        && e.kind() != OrdinalException.Kind.REFUSED) {
      throw e;
    }
  }
}
