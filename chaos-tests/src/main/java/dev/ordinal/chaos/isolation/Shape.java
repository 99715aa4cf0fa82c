package dev.ordinal.chaos.isolation;

import dev.ordinal.server.backlog.Work;

/** The kinds of proposals, with about the nominal costs that the server gives them. */
enum Shape {
  /** A put of the probe, a tick, or a renewal. */
  SMALL(new Work(1, 100, 4_000, false)),

  /** A transaction of 80 puts. */
  PUTS(new Work(1, 8_000, 114_000, false)),

  /** As many of those as one proposal takes. */
  FRAME(new Work(9, 72_000, 1_026_000, false)),

  /** A transaction of 1,000 allocations. */
  ALLOCATIONS(new Work(1, 100_000, 7_400_000, false)),

  /** A put of the largest value. */
  LARGE_VALUE(new Work(1, 1_572_864, 6_300_000, false)),

  /** The deletion of a range. Its true cost shows only when it is applied. */
  DELETION(new Work(1, 100, 4_000, true));

  @SuppressWarnings("ImmutableEnumChecker") // It is a record of primitives.
  private final Work work;

  Shape(Work work) {
    this.work = work;
  }

  Work work() {
    return work;
  }
}
