package dev.ordinal.chaos.history;

/**
 * What one checker has found about one guarantee.
 *
 * @param checker the name of its class
 * @param checked how many things it has examined; 0 if it did not run
 * @param unit what these things are, in the plural
 */
public record Check(String guarantee, String checker, long checked, String unit, long violations) {
  /** Adds the counts of another run. */
  public Check plus(Check other) {
    return new Check(
        guarantee, checker, checked + other.checked, unit, violations + other.violations);
  }
}
