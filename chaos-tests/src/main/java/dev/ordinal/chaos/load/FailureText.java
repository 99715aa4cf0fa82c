package dev.ordinal.chaos.load;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes why a run cannot go on. Awaitility's own messages describe Java code instead. */
public final class FailureText {
  private static final Pattern TIMEOUT =
      Pattern.compile("^Condition with alias '(.*?)' didn't complete within (.*?) because ");
  private static final Pattern LAST_ANSWER = Pattern.compile("for input of <(.*)>", Pattern.DOTALL);

  private FailureText() {}

  public static String of(Exception failure) {
    String message = String.valueOf(failure.getMessage());
    Matcher timeout = TIMEOUT.matcher(message);
    if (!timeout.find()) {
      return message;
    }
    String time = timeout.group(2).replaceFirst("^(1 \\w+)s$", "$1");
    String text = "timed out after %s, waiting for %s".formatted(time, timeout.group(1));
    Matcher answer = LAST_ANSWER.matcher(message);
    return answer.find() ? text + "; the last answer was " + answer.group(1) : text;
  }
}
