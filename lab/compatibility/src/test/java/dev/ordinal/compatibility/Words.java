package dev.ordinal.compatibility;

import java.util.List;
import java.util.regex.Pattern;

/** A command line as a shell splits it, as far as examples need it: blanks and quotes. */
final class Words {
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|([^ '\"]+)");

  private Words() {}

  static List<String> of(String line) {
    return WORD.matcher(line)
        .results()
        .map(word -> {
          String quoted = word.group(1) == null ? word.group(2) : word.group(1);
          return quoted == null ? word.group(3) : quoted;
        })
        .toList();
  }
}
