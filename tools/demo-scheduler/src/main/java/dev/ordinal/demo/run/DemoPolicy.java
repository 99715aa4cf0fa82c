package dev.ordinal.demo.run;

import java.util.Locale;

/** The values of {@code --policy}. */
public enum DemoPolicy {
  FIRST_FIT,
  BEST_FIT,
  FULLEST_OF_8,
  LEAST_FRAGMENTED,
  RANDOM;

  /** Throws {@link IllegalArgumentException} if there is no such policy. */
  public static DemoPolicy named(String name) {
    for (DemoPolicy policy : values()) {
      if (policy.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(name)) {
        return policy;
      }
    }
    throw new IllegalArgumentException(
        "unknown policy %s: use first-fit, best-fit, fullest-of-8, least-fragmented or random"
            .formatted(name));
  }
}
