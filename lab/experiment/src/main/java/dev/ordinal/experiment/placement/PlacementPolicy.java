package dev.ordinal.experiment.placement;

import dev.ordinal.demo.model.Check;

/** Chooses one of the nodes on which a task fits. */
public sealed interface PlacementPolicy {
  /** The first in the order of nodes. */
  record FirstFit() implements PlacementPolicy {}

  /** The node with the least room left, over all dimensions; among equals, the first. */
  record BestFit() implements PlacementPolicy {}

  /**
   * Samples fitting nodes at random and takes the fullest. It packs nearly as tightly as best-fit,
   * and concurrent schedulers rarely choose the same node.
   *
   * @param samples how many fitting nodes are compared, at least 1; fewer where fewer fit
   */
  record FullestOf(int samples) implements PlacementPolicy {
    public FullestOf {
      Check.range("samples", samples, 1, 1_000);
    }
  }

  /** Any of them, each with equal chance. */
  record AnyFit() implements PlacementPolicy {}

  /**
   * The policy with this name.
   *
   * @param name {@code first-fit}, {@code best-fit}, {@code fullest-of-8} or {@code random}
   * @throws IllegalArgumentException if it is none of these
   */
  static PlacementPolicy named(String name) {
    return switch (name) {
      case "first-fit" -> new FirstFit();
      case "best-fit" -> new BestFit();
      case "fullest-of-8" -> new FullestOf(8);
      case "random" -> new AnyFit();
      default ->
          throw new IllegalArgumentException(
              "unknown policy %s: use first-fit, best-fit, fullest-of-8 or random".formatted(name));
    };
  }
}
