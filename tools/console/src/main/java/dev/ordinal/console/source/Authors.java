package dev.ordinal.console.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.JournalRange;
import dev.ordinal.console.view.Authorship;
import java.time.Duration;
import java.util.Optional;

/** Looks up who committed a transaction. Within one history, that does not change. */
public final class Authors {
  /** How long a read of the journal may take. */
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final int REMEMBERED_MAX = 4_096;

  private final OrdinalClient client;
  private final Cache<Long, Authorship> authors =
      Caffeine.newBuilder().maximumSize(REMEMBERED_MAX).build();

  Authors(OrdinalClient client) {
    this.client = client;
  }

  /** Empty if the transaction did not change {@code key}, or its record cannot be read any more. */
  public Optional<Authorship> of(long order, Optional<Key> key) {
    if (order > 0 && authors.getIfPresent(order) == null) {
      try {
        client
            .admin()
            .read(
                new JournalRange(OrderId.of(order - 1), OrderId.of(order), key.stream().toList()),
                TIMEOUT,
                record -> authors.put(order, Authorship.of(record)));
      } catch (OrdinalException e) {
        requireFinal(e);
      }
    }
    return Optional.ofNullable(authors.getIfPresent(order));
  }

  /** Throws {@code e} unless it says that a record is gone, or is not for the console. */
  public static void requireFinal(OrdinalException e) {
    if (e.kind() != OrdinalException.Kind.OUT_OF_RANGE
        && e.kind() != OrdinalException.Kind.REFUSED) {
      throw e;
    }
  }
}
