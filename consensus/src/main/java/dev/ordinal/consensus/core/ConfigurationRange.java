package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.Configuration;

/**
 * A configuration and the range of slots that it decides: those after {@code since}, through its
 * own stop-sign.
 *
 * @param since the slot of the stop-sign that began it; 0 for the first
 */
public record ConfigurationRange(long since, Configuration configuration) {
  public ConfigurationRange {
    if (since < 0) {
      throw new IllegalArgumentException(
          "a configuration starts after slot 0 or later, was " + since);
    }
  }

  /** The range at the start of a log whose first configuration is {@code configuration}. */
  public static ConfigurationRange first(Configuration configuration) {
    return new ConfigurationRange(0, configuration);
  }

  /** Whether it begins later than {@code other}, in a later configuration. */
  public boolean isAfter(ConfigurationRange other) {
    return since >= other.since && configuration.number() > other.configuration.number();
  }

  /** The lowest ballot of this configuration: that of its first leader, which needs no phase 1. */
  public Ballot firstBallot() {
    return new Ballot(configuration.number(), 0, configuration.firstLeader());
  }
}
