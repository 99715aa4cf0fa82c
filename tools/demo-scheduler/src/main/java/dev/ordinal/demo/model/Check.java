package dev.ordinal.demo.model;

/** Checks of arguments. */
public final class Check {
  private Check() {}

  /**
   * Checks that a value is within a range.
   *
   * @throws IllegalArgumentException if {@code value} is not in {@code low..high}
   */
  public static void range(String name, long value, long low, long high) {
    if (value < low || value > high) {
      throw new IllegalArgumentException(
          "%s must be %d to %d, was %d".formatted(name, low, high, value));
    }
  }
}
