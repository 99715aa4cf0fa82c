package dev.ordinal.ecscli.compose;

import java.util.function.Supplier;

/** Adds to an error where in a project it occurred. */
final class Place {
  private Place() {}

  static <T> T at(String place, Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(place + ": " + wrong.getMessage(), wrong);
    }
  }
}
