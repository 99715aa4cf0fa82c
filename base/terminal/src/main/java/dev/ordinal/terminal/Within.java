package dev.ordinal.terminal;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * The range of an option or parameter that is a whole number, or a list or map of them. Both bounds
 * are inclusive. A value outside is a usage error. Every number on the command line declares its
 * range; one that may be anything has {@code min = Long.MIN_VALUE}.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface Within {
  long min();

  long max() default Long.MAX_VALUE;

  /** Advice that ends the error for a value outside the range. */
  String hint() default "";

  /** The same for a number that may have a fraction. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Decimal {
    double min();

    double max();
  }

  /** The same for a duration, with bounds such as {@code 1s}. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Time {
    String min();

    String max();
  }
}
