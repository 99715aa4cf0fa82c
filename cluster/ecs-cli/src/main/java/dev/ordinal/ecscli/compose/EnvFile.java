package dev.ordinal.ecscli.compose;

import dev.ordinal.ecscli.compose.Interpolation.Lookup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses {@code .env} and the files of {@code env_file}. Errors name the line but do not quote it,
 * as it may hold a password.
 */
final class EnvFile {
  private static final Pattern SKIPPED = Pattern.compile("(?:[\\s\\h]++|#[^\\n]*+)*+");
  private static final Pattern NAME =
      Pattern.compile(
          "(?:export\\h++)?(?<name>[\\p{L}\\p{N}_.\\[\\]-]++)\\h*+(?:(?<sign>[=:])\\h*+|\\n|\\z)");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(0[0-3][0-7]{2}|[abfnrtv$\"\\\\])");

  private final String path;
  private final String text;
  private final Interpolation interpolation;
  private final Map<String, String> values = new LinkedHashMap<>();
  private final Lookup known;
  private int at;

  private EnvFile(String path, String text, Interpolation interpolation, Lookup outer) {
    this.path = path;
    this.text = text;
    this.interpolation = interpolation;
    this.known = outer.or(Lookup.of(values));
  }

  /**
   * The variables of a file, in its order.
   *
   * @param outer has the values for references and for names without a value; the file's earlier
   *     lines are asked after it
   */
  static Map<String, String> read(
      String path, String text, Interpolation interpolation, Lookup outer) {
    return Place.at(path, () -> new EnvFile(path, text, interpolation, outer).read());
  }

  /** The variables of several files, of which later ones override earlier ones. */
  static Map<String, String> readAll(
      List<String> paths, SourceFiles files, Interpolation interpolation, Lookup outer) {
    Map<String, String> all = new TreeMap<>();
    for (String path : paths) {
      String text = files.text(path);
      all.putAll(read(path, text, interpolation, outer.or(Lookup.of(all))));
    }
    return all;
  }

  /** Reads {@code format: raw}, where quotes and dollar signs are part of the value. */
  static Map<String, String> readRaw(String text, Lookup outer) {
    List<String> lines =
        text.lines()
            .map(String::stripLeading)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    Map<String, String> values = new LinkedHashMap<>();
    Forms.pairs(lines)
        .forEach((name, value) ->
            value.or(() -> outer.get(name)).ifPresent(set -> values.put(name, set)));
    return values;
  }

  private Map<String, String> read() {
    Matcher skipped = SKIPPED.matcher(text);
    while (skipped.region(at, text.length()).lookingAt() && skipped.end() < text.length()) {
      at = skipped.end();
      try {
        readVariable();
      } catch (IllegalArgumentException wrong) {
        long line = text.substring(0, skipped.end() + 1).lines().count();
        throw new IllegalArgumentException("line " + line + ": " + wrong.getMessage(), wrong);
      }
    }
    return values;
  }

  private void readVariable() {
    Matcher start = NAME.matcher(text).region(at, text.length());
    if (!start.lookingAt()) {
      throw new IllegalArgumentException(
          "expected NAME=VALUE, with a name of letters, digits, '_', '.' and '-'");
    }
    at = start.end();
    String name = start.group("name");
    if (start.group("sign") == null) {
      known.get(name).ifPresent(value -> values.put(name, value));
    } else if (text.startsWith("'", at)) {
      values.put(name, quoted('\''));
    } else {
      String value = text.startsWith("\"", at) ? unescaped(quoted('"')) : unquoted();
      values.put(name, interpolation.inSecret(name + " in " + path, value, known));
    }
  }

  private String unquoted() {
    int end = text.indexOf('\n', at);
    String line = text.substring(at, end < 0 ? text.length() : end);
    at += line.length();
    int comment = line.indexOf(" #");
    return (comment < 0 ? line : line.substring(0, comment)).stripTrailing();
  }

  /** Reads to the closing quote. Of the escapes it resolves only that of the quote itself. */
  private String quoted(char quote) {
    StringBuilder value = new StringBuilder();
    for (at++; at < text.length(); at++) {
      char next = text.charAt(at);
      if (next == quote) {
        at++;
        return value.toString();
      } else if (next == '\\' && at + 1 < text.length()) {
        at++;
        value.append(text.charAt(at) == quote ? "" : "\\");
      }
      value.append(text.charAt(at));
    }
    throw new IllegalArgumentException("the quote %c is not closed".formatted(quote));
  }

  private static String unescaped(String value) {
    return ESCAPE.matcher(value).replaceAll(found -> Matcher.quoteReplacement(meaning(found)));
  }

  private static String meaning(MatchResult escape) {
    String code = escape.group(1);
    return switch (code) {
      case "a" -> "\007";
      case "v" -> "\013";
      case "b", "f", "n", "r", "t" -> escape.group().translateEscapes();
      case "$" -> "$$"; // Interpolation follows.
      case "\"", "\\" -> code;
      default -> Character.toString(Integer.parseInt(code, 8));
    };
  }
}
