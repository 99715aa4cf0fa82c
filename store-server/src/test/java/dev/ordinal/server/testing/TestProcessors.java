package dev.ordinal.server.testing;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Chooses how many processors the replicas of a test plan their threads for. Half of the test
 * classes get two, and the others four, whatever the machine has. {@code -Dordinal.processors=N}
 * gives all the same number.
 */
final class TestProcessors {
  private static final String PROPERTY = "ordinal.processors";

  /** The name leaves out package and suffix, so that a test keeps its number when it moves. */
  private static final Pattern TEST_CLASS =
      Pattern.compile("dev\\.ordinal\\..*\\.(\\w+)(Test|IT)(\\$.*)?");

  private TestProcessors() {}

  /** Returns and prints the number for the test class that runs on this thread. */
  static int ofCallingTest() {
    int processors = Integer.getInteger(PROPERTY, of(callingTest()));
    System.out.println("replicas have the threads of -D" + PROPERTY + "=" + processors);
    return processors;
  }

  static int of(String test) {
    return test.hashCode() % 2 == 0 ? 2 : 4;
  }

  static String callingTest() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .map(frame -> TEST_CLASS.matcher(frame.getClassName()))
                .filter(Matcher::matches)
                .map(name -> name.group(1))
                .findFirst()
                .orElse(""));
  }
}
