package dev.ordinal.scheduler.chain;

/** One link of the chain: leaves those of the fitting instances that it likes best. */
public sealed interface Strategy {
  /** Instances of the part of the cluster that has the fewest tasks of the group. */
  sealed interface Spread extends Strategy {}

  /** Each instance is a part of its own. */
  record SpreadOverInstances() implements Spread {}

  /** Instances with the same value are a part; those without the attribute come last. */
  record SpreadOverAttribute(String name) implements Spread {}

  /** Those with the least left of {@code amount}. */
  record Binpack(Amount amount) implements Strategy {}

  /** One of them, each with equal chance. */
  record AnyOfThem() implements Strategy {}

  /** What instances can be packed by. */
  enum Amount {
    CPU,
    MEMORY
  }
}
