package dev.ordinal.simulation.mutants;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads planted bugs from resources that look like diffs. */
public final class Mutants {
  private static final Pattern TITLE =
      Pattern.compile(
          "(.+?)(?: \\((\\d+) seeds(?:, try (\\d+))?\\))?\nbreaks: (.+)(?:\nsteps:)?((?:\n .+)*)");

  private Mutants() {}

  /** Those of consensus and of the surroundings of its simulated replicas. */
  public static List<Mutant> ofConsensus() {
    return read(Mutants.class, "consensus.diff");
  }

  /** Those that only show under faults that last. */
  public static List<Mutant> ofLastingFaults() {
    return read(Mutants.class, "lasting.diff");
  }

  /** Those of how a log on a real disk is judged when it is opened. */
  public static List<Mutant> ofLogs() {
    return read(Mutants.class, "log.diff");
  }

  /**
   * Those in {@code resource} beside {@code place}. docs/internals/testing.md describes the format.
   */
  public static List<Mutant> read(Class<?> place, String resource) {
    try {
      String all =
          Resources.toString(Resources.getResource(place, resource), StandardCharsets.UTF_8);
      return Stream.of(all.split("\n=== ", -1)).skip(1).map(Mutants::mutant).toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + resource, e);
    }
  }

  private static Mutant mutant(String text) {
    String[] parts = text.split("\n--- ", -1);
    Matcher title = TITLE.matcher(parts[0]);
    if (!title.matches()) {
      throw new IllegalArgumentException(
          "a planted bug needs a title and a line 'breaks: INVARIANT', but has: " + parts[0]);
    }
    int seedsMax = title.group(2) == null ? 0 : Integer.parseInt(title.group(2));
    long knownSeed = title.group(3) == null ? 0 : Long.parseLong(title.group(3));
    return new Mutant(
        title.group(1),
        seedsMax,
        knownSeed,
        title.group(4),
        title.group(5).strip(),
        Stream.of(parts).skip(1).map(Mutants::edit).toList());
  }

  private static Mutant.Edit edit(String text) {
    String file = text.lines().findFirst().orElseThrow();
    return new Mutant.Edit(file, lines(text, "-"), lines(text, "+"));
  }

  private static String lines(String text, String sign) {
    return text.lines()
        .filter(line -> line.startsWith(sign))
        .map(line -> line.substring(1))
        .collect(Collectors.joining("\n"));
  }

  /** The one of {@code mutants} that is called {@code name}. */
  public static Mutant named(String name, List<Mutant> mutants) {
    return mutants.stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no planted bug is called " + name));
  }
}
