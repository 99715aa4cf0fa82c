package dev.ordinal.compatibility;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a page shows as the output of a command. Real output must be the same, apart from the width
 * of blanks and from what differs in every run. A line {@code …} stands for any lines.
 */
record Transcript(String text) {
  /** Order IDs are not among these: a tutorial starts on an empty store. */
  private static final Pattern VARYING =
      Pattern.compile(
          String.join(
              "|",
              "(?<=pid |session )\\d+",
              "\\b\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}\\b", // a UUID
              "\\b(?:\\p{XDigit}{12}|\\p{XDigit}{32})\\b", // a digest, a task
              "(?<=history |digest )\\p{XDigit}+\\b",
              "\\d+\\.\\d(?= KiB)", // the size of a backup
              "(?<=order ID )\\d(?:,?\\d{3}){5}\\b", // in a restored store
              "\\d+(?= objects)",
              "(?<=\\()\\p{XDigit}{8,}(?=\\))", // a commit
              "(?<=\\b\\p{XDigit}{12} )\\d+(?=\n)", // the memory of a replica, after its digest
              "(?<=\\d )(?:leader|follower)(?= \\d)", // a busy machine causes elections
              "(?<=RUNNING )\\d{4,5}(?=\n)", // the port of a task
              "(?<=console http://127\\.0\\.0\\.1:)\\d+", // any free port if its own is busy
              "(?<=\netcd )[^\n]+", // its ports follow those of the store
              "(?<=task )\\p{XDigit}{8}\\b", // its short ID
              "\\b\\d+ (?:s|min)(?= ago)",
              "\\d{4}-\\d\\d-\\d\\dT[\\d:.+Z-]+"));

  private static final String ANY_LINES = "…";

  /** If {@code output} is as shown: what it has in the place of each shown ID. */
  Optional<Map<String, String>> match(String output) {
    String shown = squeezed(text);
    List<MatchResult> varying = VARYING.matcher(shown).results().toList();
    StringBuilder pattern = new StringBuilder();
    int from = 0;
    for (MatchResult each : varying) {
      pattern.append(literal(shown.substring(from, each.start())));
      pattern.append('(').append(VARYING.pattern()).append(')');
      from = each.end();
    }
    pattern.append(literal(shown.substring(from)));
    Matcher real = Pattern.compile(pattern.toString(), Pattern.DOTALL).matcher(squeezed(output));
    if (!real.matches()) {
      return Optional.empty();
    }
    Map<String, String> ids = new HashMap<>();
    for (int i = 0; i < varying.size(); i++) {
      ids.put(varying.get(i).group(), real.group(i + 1));
    }
    return Optional.of(ids);
  }

  private static String literal(String shown) {
    return Pattern.quote(shown).replace(ANY_LINES + "\n", "\\E(?:.*\n)?\\Q");
  }

  private static String squeezed(String text) {
    return text.lines()
        .filter(line -> !line.isBlank())
        .map(line -> line.strip().replaceAll("\\s+", " ") + "\n")
        .collect(Collectors.joining());
  }
}
