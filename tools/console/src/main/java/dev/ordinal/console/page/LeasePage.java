package dev.ordinal.console.page;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.client.admin.LeaseInfo;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.view.KeyNames;
import dev.ordinal.console.view.Paged;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;

/** The leases, with their keys and claims. The store lists them only for administrators. */
record LeasePage(OrdinalClient client) {
  private static final int KEYS_MAX = 5;
  private static final int SEARCHED_MAX = 10_000;
  private static final int READS_AT_ONCE = 16;

  /**
   * A lease with the first of its keys and claims. IDs are text, as JavaScript would round them.
   */
  record Line(
      String id,
      long ttlMillis,
      long remainingMillis,
      int keyCount,
      List<String> keys,
      int claimCount,
      List<Claim> claims) {}

  record Claim(String counter, String amount) {}

  /** One page of the leases. With {@code counter}, it keeps those that have a claim on it. */
  Paged<Line> leases(PageRequest request) {
    if (!request.viewer().isAdministrator()) {
      throw request.viewer().lacks(AccessRule.Right.ADMIN, Optional.empty());
    }
    Optional<Key> counter = request.key("counter");
    List<Long> ids = client.admin().leases().ids();
    if (counter.isPresent()) {
      return Paged.of(claiming(ids, counter), request.offset());
    }
    Paged<Long> page = Paged.of(ids, request.offset());
    return new Paged<>(page.total(), page.offset(), page.size(), lines(page.items(), counter));
  }

  /** The store has no index from a counter to its claims, so this reads every lease. */
  private List<Line> claiming(List<Long> ids, Optional<Key> counter) {
    if (ids.size() > SEARCHED_MAX) {
      throw new Denied(
          Denied.Reason.INVALID,
          "The store has %d leases, and the console searches at most %d for claims. The page Leases"
                  .formatted(ids.size(), SEARCHED_MAX)
              + " lists them all.");
    }
    return lines(ids, counter).stream().filter(line -> line.claimCount() > 0).toList();
  }

  /** Leaves out the leases that have ended meanwhile. */
  private List<Line> lines(List<Long> ids, Optional<Key> counter) {
    return ids.stream()
        .gather(
            Gatherers.mapConcurrent(
                READS_AT_ONCE,
                id -> client.admin().leases().describe(id).map(lease -> line(lease, counter))))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Line line(LeaseInfo lease, Optional<Key> counter) {
    List<LeaseInfo.Claim> claims =
        lease.claims().stream()
            .filter(claim -> counter.map(claim.counter()::equals).orElse(true))
            .toList();
    return new Line(
        Long.toString(lease.id()),
        lease.ttl().toMillis(),
        lease.remaining().toMillis(),
        lease.keys().size(),
        lease.keys().stream().limit(KEYS_MAX).map(KeyNames::of).toList(),
        claims.size(),
        claims.stream()
            .limit(KEYS_MAX)
            .map(claim -> new Claim(KeyNames.of(claim.counter()), Long.toString(claim.amount())))
            .toList());
  }
}
