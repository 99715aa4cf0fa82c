package dev.ordinal.console.page;

import dev.ordinal.client.AccessRule;
import dev.ordinal.client.Key;
import dev.ordinal.client.LeaseDirectory;
import dev.ordinal.client.LeaseInfo;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.console.view.KeyNames;
import dev.ordinal.console.view.Paged;
import java.util.List;
import java.util.Optional;

/** The leases, with their keys and claims. The store lists them only for administrators. */
record LeasePage(OrdinalClient client) {
  private static final int KEYS_MAX = 5;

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
    LeaseDirectory leases = client.leases();
    Paged<Long> ids = Paged.of(leases.ids(), request.offset());
    List<Line> lines =
        ids.items().stream()
            .flatMap(id -> leases.describe(id).stream())
            .map(lease -> line(lease, counter))
            .filter(line -> counter.isEmpty() || line.claimCount() > 0)
            .toList();
    return new Paged<>(ids.total(), ids.offset(), ids.size(), lines);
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
