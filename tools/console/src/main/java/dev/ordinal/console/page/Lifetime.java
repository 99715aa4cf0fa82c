package dev.ordinal.console.page;

import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.admin.LeaseTrace;
import dev.ordinal.console.source.Sources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * When a row ends.
 *
 * @param leased whether it ends with a lease, and not with a time to live
 * @param remainingMillis null if the store cannot tell, as without a leader
 */
record Lifetime(boolean leased, @Nullable Long remainingMillis) {
  static boolean isLimited(Row row) {
    return row.lease().isPresent() || row.hasTimeToLive();
  }

  /** Of those {@code rows} that end. */
  static Map<Key, Lifetime> of(Sources sources, Snapshot at, List<Row> rows) {
    List<Row> limited = rows.stream().filter(Lifetime::isLimited).toList();
    Function<Key, LeaseTrace> traces =
        sources.hasLeader()
            ? sources.client().admin().leases().trace(at, limited.stream().map(Row::key).toList())
            : _ -> LeaseTrace.NONE;
    Map<Key, Lifetime> lifetimes = new HashMap<>();
    for (Row row : limited) {
      OptionalLong left = traces.apply(row.key()).remainingMillis();
      lifetimes.put(
          row.key(),
          new Lifetime(row.lease().isPresent(), left.isPresent() ? left.getAsLong() : null));
    }
    return lifetimes;
  }
}
