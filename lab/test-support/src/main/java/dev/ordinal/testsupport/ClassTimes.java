package dev.ordinal.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Appends a line for each test class to {@code times.log} in the folder of the reports: its
 * seconds, the processor seconds of the test JVM, and its name.
 */
public final class ClassTimes implements TestExecutionListener {
  private record Clocks(long wallNanos, long processorNanos) {
    static Clocks now() {
      Duration used = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
      return new Clocks(System.nanoTime(), used.toNanos());
    }
  }

  private final Map<TestIdentifier, Clocks> started = new ConcurrentHashMap<>();

  /** For the service loader. */
  public ClassTimes() {}

  @Override
  public void executionStarted(TestIdentifier test) {
    if (test.getSource().orElse(null) instanceof ClassSource) {
      started.put(test, Clocks.now());
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    Clocks start = started.remove(test);
    String reports = System.getProperty("test.reports");
    if (start == null || reports == null) {
      return;
    }
    Clocks end = Clocks.now();
    String line =
        String.format(
            Locale.ROOT,
            "%6.1f s %6.1f processor-s  %s%n",
            (end.wallNanos - start.wallNanos) / 1e9,
            (end.processorNanos - start.processorNanos) / 1e9,
            test.getLegacyReportingName());
    try {
      Path file = Files.createDirectories(Path.of(reports)).resolve("times.log");
      Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
