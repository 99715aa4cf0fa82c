package dev.ordinal.cli.verb;

import dev.ordinal.terminal.Nearest;
import java.util.List;
import java.util.Optional;

/** Recognizes the mistyped name of a hold. Holds expire, so a missing one alone is no mistake. */
final class HoldNames {
  private HoldNames() {}

  /** The one of {@code present} that the missing name {@code typed} probably stands for. */
  static Optional<String> meant(String typed, List<String> present) {
    List<String> others =
        present.stream().filter(name -> !series(name).equals(series(typed))).toList();
    return others.stream()
        .filter(name -> name.equalsIgnoreCase(typed) || isPart(typed, name))
        .findFirst()
        .or(() -> Nearest.to(typed, others));
  }

  /** Names such as job-1 and job-2 differ on purpose. */
  private static String series(String name) {
    return name.replaceAll("\\d+", "0");
  }

  private static boolean isPart(String typed, String name) {
    return name.startsWith(typed.contains("/") ? typed : typed + "/") || name.endsWith("/" + typed);
  }
}
