package dev.ordinal.console.page;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.source.Sources;
import dev.ordinal.console.view.KeyNames;
import dev.ordinal.console.view.ShownAllocation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows that hold a part of a pool, as far as the viewer may read them. */
record Holders(Sources sources) {
  /** The store lists the holders with their values, and a page is read every second. */
  private static final long LISTED_BYTES_MAX = 4 << 20;

  private static final int CLAIMANTS_MAX = 3;

  /** A list of pools asks for the claimants of each, so it leaves out pools with more holders. */
  private static final int BRIEF_HOLDERS_MAX = 500;

  private static final long BRIEF_BYTES_MAX = 256 << 10;

  /**
   * A row, with each of its allocations from the pool.
   *
   * @param lifetime null if it stays until it is deleted
   */
  record Holder(String key, List<ShownAllocation> allocations, @Nullable Lifetime lifetime) {}

  /**
   * One page of holders.
   *
   * @param claimants the first rows that reserve the pool or hold the name, on any page
   */
  record Page(List<Holder> items, @Nullable String next, List<String> claimants) {}

  Page page(PageRequest request) {
    Key key = request.requiredKey("key");
    request.viewer().requireReadable(key);
    Snapshot snapshot = sources.snapshot(request.at());
    Pool pool = snapshot.get(key).filter(Row::isPool).map(Row::pool).orElse(null);
    if (pool == null || pool.allocations() == 0) {
      return new Page(List.of(), null, List.of());
    }
    ReadableKeys keys = ReadableKeys.of(request.viewer(), Optional.empty());
    ReadableKeys rest = keys.from(request.key("first"));
    KeyPaged<Row> rows =
        request.at().isPresent() ? past(snapshot, key, pool, rest) : present(key, rest);
    Map<Key, Lifetime> lifetimes = Lifetime.of(sources, snapshot, rows.items());
    boolean isComplete = rows.next() == null && request.key("first").isEmpty();
    return new Page(
        rows.map(row -> holder(row, key, lifetimes.get(row.key()))).items(),
        rows.next(),
        isComplete || request.at().isPresent() || !isClaimed(pool)
            ? names(rows.items().stream().filter(claims(key)).limit(CLAIMANTS_MAX))
            : claimants(key, keys, LISTED_BYTES_MAX));
  }

  private KeyPaged<Row> present(Key pool, ReadableKeys keys) {
    if (!sources.hasLeader()) {
      throw new Denied(Denied.Reason.UNAVAILABLE, "Listing them needs a leader of the store.");
    }
    return KeyPaged.search(keys, listed(pool), _ -> true, KeyPaged.ITEMS_MAX, LISTED_BYTES_MAX);
  }

  /** The store has an index of holders only for the present, so this reads all rows. */
  private static KeyPaged<Row> past(Snapshot snapshot, Key key, Pool pool, ReadableKeys keys) {
    KeyPaged<Row> rows =
        KeyPaged.search(
            keys,
            snapshot::scan,
            row -> held(row, key).findAny().isPresent(),
            Math.min(KeyPaged.ITEMS_MAX, pool.allocations()),
            KeyPaged.SEARCHED_BYTES_MAX);
    long found = rows.items().stream().flatMap(row -> held(row, key)).count();
    return found == pool.allocations() ? new KeyPaged<>(rows.items(), null) : rows;
  }

  /** The present claimants of a pool in a list; empty if it would cost too much to find them. */
  List<String> briefClaimants(Key key, Pool pool, ReadableKeys keys) {
    return isClaimed(pool) && pool.allocations() <= BRIEF_HOLDERS_MAX && sources.hasLeader()
        ? claimants(key, keys, BRIEF_BYTES_MAX)
        : List.of();
  }

  private List<String> claimants(Key pool, ReadableKeys keys, long bytesMax) {
    return names(
        KeyPaged.search(keys, listed(pool), claims(pool), CLAIMANTS_MAX, bytesMax)
            .items()
            .stream());
  }

  private Function<KeyRange, Stream<Row>> listed(Key pool) {
    return range -> sources.client().holders(pool, range);
  }

  private static boolean isClaimed(Pool pool) {
    return pool.isReserved() || pool.isName();
  }

  private static Predicate<Row> claims(Key pool) {
    return row -> held(row, pool).anyMatch(each -> each.kind() != Allocation.Kind.ORDINARY);
  }

  private static Stream<Allocation> held(Row row, Key pool) {
    return row.allocations().stream().filter(each -> each.pool().equals(pool));
  }

  private static List<String> names(Stream<Row> rows) {
    return rows.map(row -> KeyNames.of(row.key())).toList();
  }

  private static Holder holder(Row row, Key pool, @Nullable Lifetime lifetime) {
    return new Holder(
        KeyNames.of(row.key()), held(row, pool).map(ShownAllocation::of).toList(), lifetime);
  }
}
