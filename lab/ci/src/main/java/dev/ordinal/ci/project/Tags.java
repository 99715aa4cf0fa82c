package dev.ordinal.ci.project;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import java.util.Set;

/** The tags of a test. lab/ci/README.md says what they mean. */
public record Tags(Set<String> names) {
  private static final Set<String> KINDS = Set.of("long", "sweep", "heavy", "alone", "speed");

  public boolean isLong() {
    return names.contains("long") || isSweep();
  }

  public boolean isSweep() {
    return names.contains("sweep");
  }

  public boolean isHeavy() {
    return names.contains("heavy");
  }

  public boolean isAlone() {
    return names.contains("alone");
  }

  public boolean onlyMeasures() {
    return names.contains("speed");
  }

  public Set<String> campaigns() {
    return names.stream().filter(name -> !KINDS.contains(name)).collect(toSet());
  }

  @Override
  public String toString() {
    return names.stream().sorted().collect(joining(" "));
  }
}
