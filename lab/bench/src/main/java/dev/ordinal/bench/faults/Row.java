package dev.ordinal.bench.faults;

import java.util.Locale;

/** What the benchmark can measure. */
sealed interface Row permits LastingFault, Neighbour {
  String name();

  /** As {@code --rows} names it. */
  default String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
