package dev.ordinal.placer.fit;

import dev.ordinal.placer.request.Affinity;
import dev.ordinal.placer.request.Eligible;
import dev.ordinal.placer.request.Gauge;
import dev.ordinal.placer.request.Needs;
import dev.ordinal.placer.request.Strategy;
import dev.ordinal.placer.request.Template;
import java.util.List;
import java.util.stream.Stream;

/**
 * What an index holds, and in which order. It has no amounts, so tasks of all sizes share an index.
 *
 * @param label divides the index into parts, one for each value; empty: it has one part
 */
record IndexSpec(
    Eligible eligible,
    List<String> dimensions,
    List<Gauge> gauges,
    View view,
    Strategy strategy,
    String label) {
  private static final Strategy EMPTIEST = new Strategy(Strategy.Kind.SPREAD, "", "");

  static IndexSpec of(Needs needs, View view, Affinity affinity) {
    Strategy strategy =
        switch (view) {
          case FREE, UNRESERVED -> needs.strategy();
          case RESERVABLE -> EMPTIEST;
          case EMPTY -> Strategy.RANDOM;
        };
    String label = affinity.label().isEmpty() ? needs.strategy().over() : affinity.label();
    return new IndexSpec(
        needs.eligible(), needs.size().names(), needs.gauges(), view, strategy, label);
  }

  boolean hasNames() {
    return !gauges.isEmpty() && gauges.getLast().isName();
  }

  IndexSpec withoutNames() {
    List<Gauge> devices = gauges.stream().filter(each -> !each.isName()).toList();
    return new IndexSpec(eligible, dimensions, devices, view, strategy, label);
  }

  int width() {
    return 1 + dimensions.size() + gauges.size();
  }

  /** The estimated heap size of one machine's entry. */
  long nodeBytes() {
    return 160 + 16L * width();
  }

  /** The stems of the templates of its gauges. */
  Stream<Template> stems() {
    return gauges.stream()
        .flatMap(each -> each.candidates().stream())
        .map(Template::stem)
        .distinct();
  }
}
