package dev.ordinal.testkit.reference.model;

/** What the reference knows of a fact. Under faults, users are promised less. */
public enum Known {
  NO,
  MAYBE,
  YES;

  public static Known of(boolean fact) {
    return fact ? YES : NO;
  }

  static Known between(boolean possibly, boolean surely) {
    return surely ? YES : MAYBE.and(of(possibly));
  }

  public Known and(Known other) {
    return compareTo(other) < 0 ? this : other;
  }

  Known or(Known other) {
    return compareTo(other) > 0 ? this : other;
  }

  Known not() {
    return this == MAYBE ? MAYBE : of(this == NO);
  }
}
