package dev.ordinal.chaos.ageing;

import java.util.List;

/** What was measured in one life. */
record AgeingResult(Life life, long orders, List<Curve> curves) {
  AgeingResult {
    curves = List.copyOf(curves);
  }

  /** One line for each figure that does not level off. */
  List<String> findings() {
    return curves.stream().filter(curve -> !curve.levelsOff()).map(this::finding).toList();
  }

  private String finding(Curve curve) {
    Gauge gauge = curve.gauge();
    return "%s store, %s: grows from %s to %s; at most %s would be level"
        .formatted(
            life.name(),
            gauge.label,
            gauge.format(curve.early()),
            gauge.format(curve.late()),
            gauge.format(curve.allowed()));
  }
}
