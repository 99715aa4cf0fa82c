package dev.ordinal.placer.queue;

import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Limits;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The leases of the reservations. Many share one, so a reservation costs no round trip for it. They
 * end some seconds after this placer, unless the next leader has taken over their rows.
 */
final class Leases {
  private static final long TTL_MILLIS = 10_000;
  private static final long RENEWAL_MILLIS = 3_000;

  private final long first;
  private long next;

  /** The allocations that the newest lease can still get. */
  private int capacity;

  private long renewAt;

  Leases(SplittableRandom random) {
    this.first = random.nextLong(1, Long.MAX_VALUE / 2);
    this.next = first;
  }

  /** A lease for a row. If it is new, its grant is added to {@code commands}. */
  long assign(int allocations, List<Command> commands) {
    int needed = Math.max(1, allocations);
    if (capacity < needed) {
      capacity = Limits.LEASE_ALLOCATIONS_MAX;
      commands.add(new Command.GrantLease(next++, TTL_MILLIS));
    }
    capacity -= needed;
    return next - 1;
  }

  boolean isOwn(long lease) {
    return lease >= first && lease < next;
  }

  /** The next row gets a new lease. */
  void distrust() {
    capacity = 0;
  }

  /** The keep-alives that are due for the leases of {@code claims}. */
  List<Command> renew(long now, Supplier<Stream<Claim>> claims) {
    if (now < renewAt) {
      return List.of();
    }
    renewAt = now + RENEWAL_MILLIS;
    List<Long> used =
        claims
            .get()
            .flatMap(claim -> claim.parts().stream())
            .map(Claim.Part::lease)
            .filter(this::isOwn)
            .distinct()
            .toList();
    if (!used.contains(next - 1)) {
      distrust();
    }
    return used.stream()
        .gather(Gatherers.windowFixed(Limits.KEPT_ALIVE_MAX))
        .<Command>map(some -> new Command.KeepAlive(some, List.of()))
        .toList();
  }
}
