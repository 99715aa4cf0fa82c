package dev.ordinal.manager.secrets.syntax;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads an environment file as ECS does: a line is {@code NAME=VALUE}, empty, or a comment that
 * begins with {@code #}. Quotes and blanks are part of the value.
 */
public final class EnvironmentFile {
  private EnvironmentFile() {}

  /**
   * Returns the variables. If a name occurs twice, the later line counts.
   *
   * @throws IllegalArgumentException with the number of a malformed line, but not its text
   */
  public static SortedMap<String, String> parse(String text) {
    SortedMap<String, String> variables = new TreeMap<>();
    List<String> lines = text.lines().map(String::stripLeading).toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      int equals = line.indexOf('=');
      String name = line.substring(0, Math.max(0, equals));
      if (name.isEmpty() || name.chars().anyMatch(Character::isWhitespace)) {
        throw new IllegalArgumentException(
            "line %d is not NAME=VALUE with a name without blanks".formatted(i + 1));
      }
      variables.put(name, line.substring(equals + 1));
    }
    return variables;
  }
}
