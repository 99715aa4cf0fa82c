package dev.ordinal.demo.model;

import java.util.Optional;
import java.util.stream.Stream;

/** The classes in the column {@code qos} of the openb trace, from the lowest precedence up. */
public enum Qos {
  /** Best effort. */
  BE("BE", 100),
  BURSTABLE("Burstable", 200),
  /** Latency-sensitive. */
  LS("LS", 300),
  GUARANTEED("Guaranteed", 400);

  private final String label;
  private final int precedence;

  Qos(String label, int precedence) {
    this.precedence = precedence;
    this.label = label;
  }

  /** The trace's spelling. */
  public String label() {
    return label;
  }

  public int precedence() {
    return precedence;
  }

  /** Ignores letter case. */
  public static Optional<Qos> named(String text) {
    return Stream.of(values()).filter(each -> each.label.equalsIgnoreCase(text)).findFirst();
  }
}
