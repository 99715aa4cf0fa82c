package dev.ordinal.manager.catalog;

import com.google.common.base.Suppliers;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clock of a program, corrected to the time of the store's leader. So its wrong clock cannot
 * run schedules, miss deadlines or expire outcomes. For one thread.
 */
@Internal
public final class StoreClock implements InstantSource {
  /** A clock that is off by no more than this counts as right. */
  public static final Duration TOLERANCE = Duration.ofSeconds(5);

  private static final Logger LOG = LoggerFactory.getLogger(StoreClock.class);

  /** The row that is written to learn the store's time. */
  private static final Shelf<Long> PROBE = new Shelf<>("job-clock", Long.class);

  /** The time between two checks while the clocks disagree. */
  private static final Duration PAUSE = Duration.ofMinutes(1);

  private final Clusters store;
  private final InstantSource own;
  private final Duration tolerance;
  private Duration lead = Duration.ZERO;
  private Instant checkedAt = Instant.EPOCH;
  private long checkedNanos;
  private Instant lastReading = Instant.EPOCH;

  /** Corrects the clock of the store's client. */
  public StoreClock(Clusters store) {
    this(store, store.client().host().clock(), TOLERANCE);
  }

  public StoreClock(Clusters store, InstantSource own, Duration tolerance) {
    this.store = store;
    this.own = own;
    this.tolerance = tolerance;
  }

  /**
   * Returns a clock for a command, which is corrected if it is behind the store's last commit. It
   * writes nothing, so it cannot tell a clock that is ahead from an idle store.
   */
  public static InstantSource notBehind(OrdinalClient client, InstantSource own) {
    Supplier<Duration> lag = Suppliers.memoize(() -> lagOf(client, own));
    return () -> {
      Duration correction = lag.get();
      return own.instant().plus(correction);
    };
  }

  private static Duration lagOf(OrdinalClient client, InstantSource own) {
    try {
      return client
          .timeline()
          .retained()
          .latest()
          .time()
          .map(time -> Duration.between(own.instant(), time))
          .filter(lag -> lag.compareTo(TOLERANCE) > 0)
          .orElse(Duration.ZERO);
    } catch (OrdinalException _) {
      // The command's own calls report the failure.
      return Duration.ZERO;
    }
  }

  /** Returns the time. A clock that was right at its last check is trusted, unless it goes back. */
  @Override
  public Instant instant() {
    Instant now = own.instant();
    boolean hasGoneBack = now.isBefore(lastReading.minus(tolerance));
    lastReading = now;
    return lead.isZero() && !checkedAt.equals(Instant.EPOCH) && !hasGoneBack ? now : checked();
  }

  /**
   * Returns the time. If something {@code isDue} by then, a jump of the clock is ruled out first.
   */
  public Moment now(Predicate<Moment> isDue) {
    Moment now = new Moment(millis());
    return isDue.test(now) ? verified() : now;
  }

  /** Returns the time, after it has ruled out a jump of the clock. That may take a commit. */
  public Moment verified() {
    return new Moment(checked().toEpochMilli());
  }

  private Instant checked() {
    long nanos = store.client().host().nanoTime();
    Instant now = own.instant();
    Duration passed = Duration.ofNanos(nanos - checkedNanos);
    boolean hasJumped =
        Duration.between(checkedAt.plus(passed), now).abs().compareTo(tolerance) > 0;
    if (hasJumped || (!lead.isZero() && passed.compareTo(PAUSE) > 0)) {
      lead = leadOf(now);
      checkedAt = now;
      checkedNanos = nanos;
    }
    return now.minus(lead);
  }

  /** Returns how far {@code now} is ahead of the store's time; negative if it is behind. */
  private Duration leadOf(Instant now) {
    Predicate<Instant> differs =
        time -> time.isBefore(now.minus(tolerance)) || time.isAfter(own.instant().plus(tolerance));
    Optional<Instant> other =
        lastCommit().filter(differs).flatMap(_ -> storeTime()).filter(differs);
    other.ifPresent(time ->
        LOG.atWarn()
            .addKeyValue("here", now)
            .addKeyValue("store", time)
            .log("this clock differs from the store's; jobs and their history follow the store"));
    return other.map(time -> Duration.between(time, own.instant())).orElse(Duration.ZERO);
  }

  /** Returns the present time of the store, which takes a commit. A full store does not tell. */
  private Optional<Instant> storeTime() {
    try {
      boolean _ =
          store.change(draft -> {
            draft.put(PROBE, "probe", own.millis());
            return true;
          });
      return lastCommit();
    } catch (EcsException failure) {
      if (!StoreErrors.isFull(failure)) {
        throw failure;
      }
      return Optional.empty();
    }
  }

  private Optional<Instant> lastCommit() {
    return store.client().timeline().at(store.latest().view().order()).time();
  }
}
