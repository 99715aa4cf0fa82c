package dev.ordinal.placer.request;

/**
 * How to choose among the machines that fit.
 *
 * @param dimension whose free amount is compared; empty: the mean free share of all dimensions
 * @param over the label whose least used value is chosen first; empty: none
 */
public record Strategy(Kind kind, String dimension, String over) {
  public static final Strategy RANDOM = new Strategy(Kind.RANDOM, "", "");

  /** Which machine wins. */
  public enum Kind {
    RANDOM,
    PACK,
    SPREAD
  }

  public Strategy {
    Selector.requireName("the dimension of a strategy", dimension);
    Selector.requireName("the label of a strategy", over);
    if (kind == Kind.RANDOM && !dimension.isEmpty()) {
      throw new IllegalArgumentException(
          "a random choice compares no dimension; pack or spread by " + dimension);
    }
    if (kind != Kind.SPREAD && !over.isEmpty()) {
      throw new IllegalArgumentException(
          "only the strategy spread goes over a label such as " + over);
    }
  }
}
