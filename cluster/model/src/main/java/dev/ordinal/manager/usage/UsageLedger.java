package dev.ordinal.manager.usage;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.share.Resources;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** Adds up the use of one cluster, by day in UTC and by share. For one thread. */
public final class UsageLedger {
  /** The sums are kept for this many days. */
  public static final int DAYS_MAX = 400;

  static final long DAY_MILLIS = 86_400_000;

  private final LocalDate first;
  private final Moment now;

  /** No use counts after this time. */
  private final long horizonMillis;

  private final SortedMap<Cell, Usage> sums =
      new TreeMap<>(Comparator.comparing(Cell::day).thenComparing(Cell::share));

  /** Names one share on one day. */
  public record Cell(LocalDate day, String share) {}

  /** Creates an empty ledger for today and the {@code days - 1} days before it. */
  public UsageLedger(Moment now, int days) {
    // A wrong clock must not create sums for years to come.
    this(now, days, now.millis() + DAY_MILLIS);
  }

  /** Creates one that counts nothing after {@code now}, so a later reading gives the same sums. */
  public static UsageLedger asOf(Moment now, int days) {
    return new UsageLedger(now, days, now.millis());
  }

  private UsageLedger(Moment now, int days, long horizonMillis) {
    if (days < 1 || days > DAYS_MAX) {
      throw EcsException.invalid("Usage is kept for 1 to %d days, not %d.", DAYS_MAX, days);
    }
    this.now = now;
    this.horizonMillis = horizonMillis;
    this.first = day(now.millis()).minusDays(days - 1L);
  }

  private static LocalDate day(long millis) {
    return LocalDate.ofEpochDay(Math.floorDiv(millis, DAY_MILLIS));
  }

  public LocalDate first() {
    return first;
  }

  public Moment now() {
    return now;
  }

  public SortedMap<Cell, Usage> sums() {
    return Collections.unmodifiableSortedMap(sums);
  }

  public void add(Cell cell, Usage usage) {
    if (!cell.day.isBefore(first)) {
      sums.merge(cell, usage, Usage::plus);
    }
  }

  /**
   * Adds an attempt from its launch to its end, or until now.
   *
   * @param size what it takes of its instance
   * @param isLost whether its work must be done again
   */
  public void add(Task task, Resources size, boolean isLost) {
    String share = task.entitlement().share();
    long launch = task.createdAt().millis();
    Moment queued =
        Objects.requireNonNullElse(task.setup().request().queuedAt(), task.acceptedAt());
    long wait = Math.max(0, launch - queued.millis());
    add(new Cell(day(launch), share), new Usage(1, wait, wait, Resources.NONE, Resources.NONE));
    long end =
        task.progress().isStopped() ? Math.min(task.stoppedMillis(), horizonMillis) : now.millis();
    long from = Math.max(launch, first.toEpochDay() * DAY_MILLIS);
    while (from < end) {
      long until = Math.min(end, (day(from).toEpochDay() + 1) * DAY_MILLIS);
      Resources part = size.times(Math.toIntExact(until - from));
      add(
          new Cell(day(from), share),
          new Usage(
              0,
              0,
              0,
              part,
              isLost ? part : Resources.NONE,
              MeasuredUse.of(task, size, until - from)));
      from = until;
    }
  }
}
