package dev.ordinal.ci;

import java.time.Duration;

/** The short or the long form of a class's tests. Tests tagged {@code speed} are in neither. */
enum Form {
  SHORT("!long & !speed", "", Duration.ofMinutes(30)),
  LONG("long & !speed", " (long)", Duration.ofHours(2));

  final String tags;
  final String suffix;

  /** A class hangs if it takes longer. The parent POM also limits each method. */
  final Duration limit;

  Form(String tags, String suffix, Duration limit) {
    this.tags = tags;
    this.suffix = suffix;
    this.limit = limit;
  }
}
