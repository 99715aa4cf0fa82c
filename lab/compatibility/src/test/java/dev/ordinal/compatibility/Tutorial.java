package dev.ordinal.compatibility;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a page tells its reader to do. A block of the language {@code console} has commands after
 * {@code $ }, each followed by its output. A block after "Save it as `NAME`:" is a file.
 */
record Tutorial(List<Step> steps) {
  private static final Pattern BLOCK =
      Pattern.compile(
          "(?:Save\\s\\w+\\sas\\s`([^`]+)`:\n+)?^```([a-z]*)\n(.*?)^```$",
          Pattern.DOTALL | Pattern.MULTILINE);
  private static final Pattern PROMPT = Pattern.compile("^\\$ ", Pattern.MULTILINE);
  private static final Pattern END_OF_COMMAND = Pattern.compile("(?<!\\\\)\n");

  sealed interface Step {}

  record Save(String name, String text) implements Step {}

  record Type(String command, Transcript output) implements Step {}

  static Tutorial of(String page) {
    List<Step> steps = new ArrayList<>();
    Matcher block = BLOCK.matcher(page);
    while (block.find()) {
      if (block.group(1) != null) {
        steps.add(new Save(block.group(1), block.group(3)));
      } else if (block.group(2).equals("console")) {
        PROMPT
            .splitAsStream(block.group(3))
            .filter(each -> !each.isEmpty())
            .map(each -> END_OF_COMMAND.split(each, 2))
            .forEach(parts -> steps.add(new Type(parts[0], new Transcript(parts[1]))));
      }
    }
    return new Tutorial(List.copyOf(steps));
  }
}
