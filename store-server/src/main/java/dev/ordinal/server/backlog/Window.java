package dev.ordinal.server.backlog;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The proposals that are in consensus and not yet applied, and the limits of each {@link Lane}. */
final class Window {
  /** The nominal cost of a light proposal, and of all that a light sender has under way. */
  private static final long LIGHT_NANOS = 50_000;

  private static final long LIGHT_SENDER_NANOS = 500_000;

  /** The work that the light lane may add to a full window. */
  private static final long LIGHT_EXTRA_NANOS = Duration.ofMillis(25).toNanos();

  /** Two ordinary proposals may always be in flight, so each must be short. */
  private static final long ORDINARY_NANOS_MAX = Duration.ofMillis(200).toNanos();

  /**
   * With one more proposal each, both stay below the bytes at which consensus stops deciding, and
   * so renewing leases.
   */
  private static final long BULK_BYTES_MAX = 8 << 20;

  private static final long LIGHT_BYTES_MAX = 2 << 20;

  /** So few bytes in flight do not delay a decision. */
  private static final long FEW_BYTES = 256 << 10;

  private final CostModel costs;
  private final Map<Long, Entry> flying = new HashMap<>();
  private final Load urgent = new Load();
  private final Load light = new Load();
  private final Load ordinary = new Load();
  private final Load lengthy = new Load();

  /** When the long proposals in flight are expected to be applied. */
  private long longEndNanos;

  /** The sums of one lane. Costs are nominal. */
  private static final class Load {
    int count;
    long bytes;
    long nanos;
    long undecidedNanos;
  }

  Window(CostModel costs) {
    this.costs = costs;
  }

  /** The lane of the first entry of {@code flow}. */
  Lane laneOf(Flow flow) {
    Work work = flow.waiting.getFirst().work();
    if (work.isOpenEnded()) {
      return Lane.LONG;
    }
    if (work.nanos() <= LIGHT_NANOS) {
      boolean isLight = flow.nominalNanos <= LIGHT_SENDER_NANOS;
      return isLight ? Lane.LIGHT : Lane.ORDINARY;
    }
    boolean isLong = costs.estimate(work) > ORDINARY_NANOS_MAX + costs.windowNanos();
    return isLong ? Lane.LONG : Lane.ORDINARY;
  }

  /**
   * Whether {@code lane} takes another proposal. Only a part of a window may be undecided. It then
   * fills at least two slots, and one is replicated while the other is applied.
   */
  boolean isOpen(Lane lane) {
    Load load = load(lane);
    boolean fits = costs.scaled(light.nanos + ordinary.nanos) < costs.windowNanos();
    boolean takesBulk = ordinary.bytes + lengthy.bytes < BULK_BYTES_MAX;
    return switch (lane) {
      case URGENT -> true;
      case LIGHT ->
          (fits || costs.scaled(load.nanos) < LIGHT_EXTRA_NANOS) && load.bytes < LIGHT_BYTES_MAX;
      case ORDINARY ->
          takesBulk
              && (load.count < 2
                  || (fits && costs.scaled(load.undecidedNanos) < costs.undecidedNanos()));
      case LONG -> takesBulk && load.count == 0;
    };
  }

  boolean hasBulk() {
    return ordinary.count + lengthy.count > 0;
  }

  /** The expected wait for the long proposals in flight. */
  long longNanosLeft(long nowNanos) {
    return lengthy.count == 0 ? 0 : Math.max(0, longEndNanos - nowNanos);
  }

  private Load load(Lane lane) {
    return switch (lane) {
      case URGENT -> urgent;
      case LIGHT -> light;
      case ORDINARY -> ordinary;
      case LONG -> lengthy;
    };
  }

  void add(Entry entry, long nowNanos) {
    if (entry.lane == Lane.LONG) {
      longEndNanos = nowNanos + longNanosLeft(nowNanos) + entry.estimateNanos;
    }
    entry.proposedNanos = nowNanos;
    entry.isBare = light.bytes + ordinary.bytes + lengthy.bytes + entry.work().bytes() <= FEW_BYTES;
    entry.timesLatency = entry.isBare || ordinary.count + lengthy.count <= 1;
    flying.put(entry.request.proposed().ticket(), entry);
    Load load = load(entry.lane);
    load.count++;
    load.bytes += entry.work().bytes();
    load.nanos += entry.work().nanos();
    load.undecidedNanos += entry.work().nanos();
  }

  /** Returns the entry of {@code ticket}; null unless it was in flight and undecided. */
  @Nullable Entry decided(long ticket) {
    Entry entry = flying.get(ticket);
    if (entry == null || entry.isDecided) {
      return null;
    }
    entry.isDecided = true;
    load(entry.lane).undecidedNanos -= entry.work().nanos();
    return entry;
  }

  /** Returns the entry of {@code ticket}; null if it was not in flight. */
  @Nullable Entry remove(long ticket) {
    Entry entry = flying.remove(ticket);
    if (entry != null) {
      Load load = load(entry.lane);
      load.count--;
      load.bytes -= entry.work().bytes();
      load.nanos -= entry.work().nanos();
      load.undecidedNanos -= entry.isDecided ? 0 : entry.work().nanos();
    }
    return entry;
  }
}
