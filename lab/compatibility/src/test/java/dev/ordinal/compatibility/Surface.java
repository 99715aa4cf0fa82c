package dev.ordinal.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What programs may rely on beside the Java classes, as facts: who or what, and how it is. Written
 * as text, a fact a line: {@code option ordinal put --if-absent = switch, default false}.
 */
record Surface(Map<String, String> facts) {
  private static final String IS = " = ";

  /** The options whose released default could lead to a wrong result; see the changelog. */
  private static final List<String> SAFER_DEFAULTS = List.of("option ordinal agent --data");

  Surface {
    facts = new TreeMap<>(facts);
  }

  /** All facts of the classes that this JVM sees; starts a store for some of them. */
  static Surface ofThisBuild(Path folder) throws Exception {
    Map<String, String> facts = new TreeMap<>();
    Protocol.describe(facts);
    Commands.describe(facts);
    try (Store store = Store.start(folder)) {
      store.describe(facts);
    }
    return new Surface(facts);
  }

  static Surface parse(List<String> lines) {
    return new Surface(
        lines.stream()
            .map(line -> line.split(IS, 2))
            .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1])));
  }

  /** Returns the facts about what {@code scope} has. */
  Surface within(Scope scope) {
    Map<String, String> kept = new TreeMap<>(facts);
    kept.keySet().removeIf(what -> !scope.hasFact(what));
    return new Surface(kept);
  }

  List<String> lines() {
    return facts.entrySet().stream().map(fact -> fact.getKey() + IS + fact.getValue()).toList();
  }

  /** What {@code present} no longer has, or has otherwise, in words; what it has more is fine. */
  List<String> brokenBy(Surface present) {
    List<String> breaks = new ArrayList<>();
    facts.forEach((what, was) -> {
      String is = present.facts.get(what);
      if (is == null) {
        breaks.add("%s is gone; it was: %s".formatted(what, was));
      } else if (!plain(is).equals(plain(was))
          && !hasBecomeOptional(was, is)
          && !hasSaferDefault(what, was, is)) {
        breaks.add("%s was: %s; it is: %s".formatted(what, was, is));
      }
    });
    return breaks;
  }

  private static boolean hasSaferDefault(String what, String was, String is) {
    return SAFER_DEFAULTS.contains(what)
        && was.replaceFirst(", default .*", "").equals(is.replaceFirst(", default .*", ""));
  }

  /** Every caller gives an argument that was required, so none notices that it may be left out. */
  private static boolean hasBecomeOptional(String was, String is) {
    if (was.startsWith("needs:")) {
      return List.of(was.split(" ", -1)).containsAll(List.of(is.split(" ", -1)));
    }
    return was.startsWith("required, takes 1,") && is.startsWith("takes 0..1,");
  }

  /**
   * A switch that is off and one that was not given are the same to scripts, and what is required
   * has no default.
   */
  private static String plain(String fact) {
    return fact.replace("switch, default null", "switch, default false")
        .replaceFirst("^(required, .*), default .*", "$1");
  }

  /** Writes the facts of the build on the class path to a file: how a release is recorded. */
  public static void main(String[] arguments) throws IOException {
    Path folder = Files.createTempDirectory("ordinal-surface");
    int code = 0;
    try {
      Files.write(Path.of(arguments[0]), ofThisBuild(folder).lines());
    } catch (Exception failure) {
      failure.printStackTrace();
      code = 1;
    }
    // Programs that were asked for their options may have started threads.
    System.exit(code);
  }
}
