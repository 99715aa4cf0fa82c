package dev.ordinal.kubernetes.plan;

import dev.ordinal.kubernetes.plan.Ledger.Moment;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The moments that a copy has recently seen, by its own clock. They tell the age of a charge
 * without comparing the clocks of two machines.
 */
public record Timeline(Duration span, List<Sample> newestFirst) {
  /** The store had reached {@code moment} by {@code nanos}. */
  public record Sample(Moment moment, long nanos) {}

  /** Forgets what lies further back than needed for {@code span}. */
  public Timeline with(Moment moment, long nanos) {
    long recent = newestFirst.stream().filter(s -> nanos - s.nanos() < span.toNanos()).count();
    Stream<Sample> kept = newestFirst.stream().limit(recent + 1);
    return new Timeline(span, Stream.concat(Stream.of(new Sample(moment, nanos)), kept).toList());
  }

  /** The newest moment that is at least as old as the span. */
  public Moment lapsed(long nanos) {
    return newestFirst.stream()
        .filter(each -> nanos - each.nanos() >= span.toNanos())
        .map(Sample::moment)
        .findFirst()
        .orElse(Moment.NONE);
  }
}
