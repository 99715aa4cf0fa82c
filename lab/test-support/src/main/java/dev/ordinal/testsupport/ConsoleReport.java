package dev.ordinal.testsupport;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Prints why a test was skipped, and for a failed test its stack trace and where its output is.
 * Surefire writes the output of tests to files and prints only totals.
 */
public final class ConsoleReport implements TestExecutionListener {
  /** Surefire redirects {@code System.err}, but passes the file descriptor on to the console. */
  static final PrintStream CONSOLE =
      new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);

  private static final Set<String> PRINTED_SKIPS = ConcurrentHashMap.newKeySet();

  /** For the service loader. */
  public ConsoleReport() {}

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    String text = reason.replaceFirst("^(Assumption failed: )?(skipped: )?", "");
    String line = "skipped in " + className(test) + ": " + text.lines().findFirst().orElse("");
    if (PRINTED_SKIPS.add(line)) {
      CONSOLE.println(line);
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
      executionSkipped(test, result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
    } else if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      CONSOLE.printf(
          "FAILED %s; any output is in %s/%s-output.txt%n",
          test.getDisplayName(), System.getProperty("test.reports"), className(test));
      result.getThrowable().ifPresent(cause -> cause.printStackTrace(CONSOLE));
    }
  }

  private static String className(TestIdentifier test) {
    TestSource source = test.getSource().orElse(null);
    if (source instanceof MethodSource method) {
      return method.getClassName();
    }
    return source instanceof ClassSource type ? type.getClassName() : test.getDisplayName();
  }
}
