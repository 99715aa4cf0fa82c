package dev.ordinal.console.cluster.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Snapshot;
import dev.ordinal.console.cluster.view.Contention;
import dev.ordinal.console.source.Authors;
import dev.ordinal.manager.catalog.ClusterStore;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks up who won a conflict, within the history of its {@link Authors}. */
final class Winners {
  private static final int REMEMBERED_MAX = 4_096;

  /** For one page; the others follow with the next ones. */
  private static final int LOOKUPS_MAX = 40;

  private static final String NO_SCHEDULER = "another client";

  private final OrdinalClient client;
  private final Authors authors;
  private final Cache<Contention.Defeat, Optional<String>> winners =
      Caffeine.newBuilder().maximumSize(REMEMBERED_MAX).build();

  Winners(OrdinalClient client, Authors authors) {
    this.client = client;
    this.authors = authors;
  }

  boolean uses(Authors current) {
    return authors.equals(current);
  }

  /** The winners of the latest of these defeats, and of those that were looked up before. */
  Map<Contention.Defeat, String> of(List<Contention.Defeat> defeats) {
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
      return authors
          .of(order, key)
          .map(by -> by.labels().getOrDefault(ClusterStore.SCHEDULER_LABEL, NO_SCHEDULER));
    } catch (OrdinalException e) {
      Authors.requireFinal(e);
      return Optional.empty();
    }
  }
}
