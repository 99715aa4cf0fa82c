package dev.ordinal.client;

/**
 * How a {@link Placer} chooses among the machines on which a task fits.
 *
 * @param dimension whose free amount is compared; empty for the mean free share of all dimensions
 * @param label over whose values tasks are spread; empty for none
 */
public record Strategy(Kind kind, String dimension, String label) {
  /** Which machine wins. */
  public enum Kind {
    /** Any. */
    RANDOM,
    /** The fullest. */
    PACK,
    /** The emptiest. */
    SPREAD
  }

  /** Throws {@link IllegalArgumentException} if the kind has no use for the dimension or label. */
  public Strategy {
    if (kind == Kind.RANDOM && !dimension.isEmpty()) {
      throw new IllegalArgumentException(
          "a random choice compares no dimension, so leave out '%s'".formatted(dimension));
    }
    if (kind != Kind.SPREAD && !label.isEmpty()) {
      throw new IllegalArgumentException(
          "only spreading uses a label, so leave out '%s'".formatted(label));
    }
    if (!dimension.isEmpty()) {
      Amounts.check(dimension, 0);
    }
  }

  /** Any machine. This is the default. */
  public static Strategy random() {
    return new Strategy(Kind.RANDOM, "", "");
  }

  /** The fullest machine, by the mean free share of its dimensions. */
  public static Strategy pack() {
    return pack("");
  }

  /** The machine with the least free amount of {@code dimension}. */
  public static Strategy pack(String dimension) {
    return new Strategy(Kind.PACK, dimension, "");
  }

  /** The emptiest machine, by the mean free share of its dimensions. */
  public static Strategy spread() {
    return spread("");
  }

  /** The machine with the greatest free amount of {@code dimension}. */
  public static Strategy spread(String dimension) {
    return new Strategy(Kind.SPREAD, dimension, "");
  }

  /**
   * First chooses the value of {@code label}, such as a zone, whose machines have the fewest
   * allocations, and then the emptiest machine with that value.
   *
   * @throws IllegalArgumentException if the label is empty
   */
  public static Strategy spreadOver(String label) {
    if (label.isEmpty()) {
      throw new IllegalArgumentException("the label to spread over is empty; name one, like zone");
    }
    return new Strategy(Kind.SPREAD, "", label);
  }
}
