package dev.ordinal.server.auth;

import dev.ordinal.journal.state.Holding;
import dev.ordinal.journal.state.LeaseBounds;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.validation.LeaseView;
import dev.ordinal.server.access.LeaseUse;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Per-identity quotas, called shares, on the store's shared resources. A share counts both the
 * applied state and the requests in flight, so concurrent requests cannot exceed it. Anonymous
 * callers have one share together.
 */
public final class IdentityQuotas {
  /** Such a transaction may exceed the share of bytes by a quarter, so a bulk load lets it pass. */
  private static final long SMALL_TRANSACTION_BYTES = 4 << 10;

  /** The resources, and how much of each one identity may hold at a time. */
  public enum Kind {
    CONNECTIONS("connections", 1_024),
    CALLS("calls under way", 4_096),
    TRANSACTIONS("unanswered transactions", 10_000),
    TRANSACTION_BYTES("bytes of unanswered transactions", 8 << 20),
    SUBSCRIPTIONS("subscriptions", 256),
    WATCHES("watches of etcd's API", 10_000),
    SESSIONS("sessions", 10_000),
    SESSION_BYTES("bytes of sessions and their unacknowledged outcomes", 8 << 20),
    LEASES("leases", 10_000),
    LEASED_KEYS("keys and claims that end with a lease", 50_000),
    LEASE_BYTES("bytes of leases and their keys", 12 << 20);

    private final String words;
    private final int most;

    Kind(String words, int most) {
      this.words = words;
      this.most = most;
    }

    /** The default in a store with the profile {@code small}. */
    public int most() {
      return most;
    }

    /**
     * One identity may use what a larger store adds. As much as in a small one stays for others.
     */
    long most(LeaseBounds store) {
      return most
          + (this == LEASED_KEYS ? store.keysMax() - LeaseBounds.SMALL.keysMax() : 0)
          + (this == LEASE_BYTES ? store.bytesMax() - LeaseBounds.SMALL.bytesMax() : 0);
    }

    private long in(Holding holding) {
      return switch (this) {
        case SESSIONS -> holding.sessions();
        case SESSION_BYTES -> holding.sessionBytes();
        case LEASES -> holding.leases();
        case LEASED_KEYS -> holding.leasedKeys();
        case LEASE_BYTES -> holding.leaseBytes();
        case CONNECTIONS, CALLS, TRANSACTIONS, TRANSACTION_BYTES, SUBSCRIPTIONS, WATCHES -> 0;
      };
    }

    /** Its name in the option {@code --share}. */
    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether it lasts as long as a call or connection. The other kinds wait for the log. */
    boolean endsWithItsCaller() {
      return this == CONNECTIONS || this == CALLS || this == SUBSCRIPTIONS || this == WATCHES;
    }
  }

  /** Amounts by kind. Not safe for use by several threads. */
  public static final class Amounts {
    private final Map<Kind, Long> byKind = new EnumMap<>(Kind.class);

    public static Amounts of(Kind kind, long amount) {
      return new Amounts().and(kind, amount);
    }

    public static Amounts of(LeaseUse use) {
      return of(Kind.LEASES, use.leases())
          .and(Kind.LEASED_KEYS, use.keys())
          .and(Kind.LEASE_BYTES, use.leases() * LeaseView.LEASE_BYTES + use.keyBytes());
    }

    /** Adds to these amounts, and returns them. */
    public Amounts and(Kind kind, long amount) {
      byKind.merge(kind, amount, Long::sum);
      return this;
    }

    long get(Kind kind) {
      return byKind.getOrDefault(kind, 0L);
    }

    private void add(Amounts other, int sign) {
      other.byKind.forEach((kind, amount) -> byKind.merge(kind, sign * amount, Long::sum));
    }

    private boolean isEmpty() {
      return byKind.values().stream().allMatch(amount -> amount == 0);
    }
  }

  /** A reserved part of a share. It is held until the call ends or the command is applied. */
  public interface Reservation {
    Reservation NONE = () -> {};

    /** To be called once. */
    void release();

    /** This one and {@code other}, to be released together. */
    default Reservation and(Reservation other) {
      return () -> {
        release();
        other.release();
      };
    }
  }

  private record Refusal(Kind kind, RequestFailure error) {}

  /**
   * The use of the identity that is nearest to its share of some kind.
   *
   * @param identity empty if it has no connection to this replica, and no share of its own
   */
  public record Fullest(String identity, long used, long most) {
    static final Fullest NONE = new Fullest("", 0, 1);

    /** 1 if the share is used up. */
    public double ratio() {
      return (double) used / Math.max(1, most);
    }
  }

  /** What an identity has reserved. */
  private record Taken(String identity, Amounts amounts) {}

  private final Map<Long, Holding> holdings;
  private final LeaseBounds store;
  private final ShareSettings settings;
  private final Amounts refused = new Amounts();

  /** By owner ID; no value is empty. */
  private final Map<Long, Taken> underWay = new HashMap<>();

  /**
   * @param holdings a live view of what each owner ID has in the state; it must include a command
   *     before the command's reservation is released
   */
  public IdentityQuotas(Map<Long, Holding> holdings, LeaseBounds store, ShareSettings settings) {
    this.settings = settings;
    this.store = store;
    this.holdings = holdings;
  }

  /** Reserves all of {@code wanted}, or throws {@link RequestFailure}. */
  public synchronized Reservation reserve(Principal who, Amounts wanted) {
    Taken taken = underWay.get(who.ownerId());
    Refusal refusal = refusal(who, taken == null ? new Amounts() : taken.amounts(), wanted);
    if (refusal != null) {
      throw counted(refusal);
    }
    return count(who, wanted);
  }

  /** With its share used up, an identity must acknowledge each outcome before it gets another. */
  public void requireRoomForOutcome(Principal who, Origin origin) {
    Kind kind = Kind.SESSION_BYTES;
    if (origin.hasSession()
        && origin.acknowledgedThrough() < origin.sequence() - 1
        && !hasRoom(who, Amounts.of(kind, 1))) {
      throw counted(new Refusal(kind, Errors.shareBusy(who.name(), share(who, kind))));
    }
  }

  /** How often a share had no capacity for {@code kind}, over all identities. */
  public synchronized long refusedCount(Kind kind) {
    return refused.get(kind);
  }

  /** Takes time in proportion to the number of identities, and delays no request meanwhile. */
  public Fullest fullest(Kind kind) {
    Map<Long, String> named = settings.identities();
    Fullest fullest = Fullest.NONE;
    Set<Long> owners = owners();
    owners.addAll(holdings.keySet());
    for (long owner : owners) {
      Fullest use = useOf(owner, named.getOrDefault(owner, ""), kind);
      fullest = use.ratio() > fullest.ratio() ? use : fullest;
    }
    return fullest;
  }

  private synchronized Set<Long> owners() {
    return new HashSet<>(underWay.keySet());
  }

  private synchronized Fullest useOf(long owner, String otherwiseNamed, Kind kind) {
    boolean isOwnerless = owner == Principal.OWNERLESS.ownerId();
    if (isOwnerless && kind == Kind.LEASES) {
      return Fullest.NONE; // Every new lease has an owner, so this share refuses nothing.
    }
    Taken none =
        new Taken(isOwnerless ? Principal.OWNERLESS.name() : otherwiseNamed, new Amounts());
    Taken taken = underWay.getOrDefault(owner, none);
    long used = kind.in(holdings.getOrDefault(owner, Holding.NONE)) + taken.amounts().get(kind);
    return new Fullest(taken.identity(), used, settings.most(taken.identity(), kind, store));
  }

  private synchronized RequestFailure counted(Refusal refusal) {
    refused.and(refusal.kind(), 1);
    return refusal.error();
  }

  /**
   * Reserves {@code wanted} even beyond the share, for calls that begin while access control is
   * off.
   */
  public synchronized Reservation count(Principal who, Amounts wanted) {
    underWay
        .computeIfAbsent(who.ownerId(), _ -> new Taken(who.name(), new Amounts()))
        .amounts()
        .add(wanted, 1);
    return () -> release(who, wanted);
  }

  /** Whether {@code wanted} fits beside what {@code who} has in the state. */
  public boolean hasRoom(Principal who, Amounts wanted) {
    return refusal(who, new Amounts(), wanted) == null;
  }

  private @Nullable Refusal refusal(Principal who, Amounts taken, Amounts wanted) {
    Holding holding = holdings.getOrDefault(who.ownerId(), Holding.NONE);
    Kind busy = null;
    for (Kind kind : wanted.byKind.keySet()) {
      long more = wanted.get(kind);
      long most = settings.most(who.name(), kind, store);
      long has = kind.in(holding) + (kind.endsWithItsCaller() ? taken.get(kind) : 0);
      if (more > 0 && has + more > most) {
        return new Refusal(
            kind,
            Errors.shareExhausted(
                who.name(), share(who, kind), has, more, kind.endsWithItsCaller()));
      }
      boolean isSmall = kind == Kind.TRANSACTION_BYTES && more <= SMALL_TRANSACTION_BYTES;
      if (more > 0 && kind.in(holding) + taken.get(kind) + more > most + (isSmall ? most / 4 : 0)) {
        busy = kind;
      }
    }
    return busy == null ? null : new Refusal(busy, Errors.shareBusy(who.name(), share(who, busy)));
  }

  /** In the words of an error, which names the setting. */
  private String share(Principal who, Kind kind) {
    return "%s %s (the replica's --share %s=N)"
        .formatted(settings.most(who.name(), kind, store), kind.words, kind.label());
  }

  private synchronized void release(Principal who, Amounts returned) {
    Taken taken = underWay.get(who.ownerId());
    if (taken == null) {
      throw new IllegalStateException(who.name() + " gave back more than it had");
    }
    taken.amounts().add(returned, -1);
    if (taken.amounts().isEmpty()) {
      underWay.remove(who.ownerId());
    }
  }
}
