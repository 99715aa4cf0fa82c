package dev.ordinal.testsupport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.ordinal.testsupport.protocol.Reply;
import dev.ordinal.testsupport.protocol.Request;
import dev.ordinal.testsupport.protocol.Tally;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * A JVM that runs test classes for the queue of {@code lab/ci}, in the folder of their module. Each
 * line of its input is a {@link Request}, and gets one {@link Reply}.
 */
public final class WorkerMain {
  private static final Path TARGET = Path.of("target").toAbsolutePath();
  private static final Path REPORTS =
      TARGET.resolve(System.getProperty("runner.reports", "runner-reports"));

  private final PrintStream replies = System.out;
  private final Redirect output = new Redirect();

  private WorkerMain() {}

  public static void main(String[] args) {
    try {
      new WorkerMain().serve();
    } catch (Throwable e) {
      e.printStackTrace(ConsoleReport.CONSOLE);
      System.exit(1);
    }
    // Threads that tests left behind would keep the JVM alive.
    System.exit(0);
  }

  private void serve() throws IOException {
    // Surefire also sets these after the start. So @TempDir stays short enough for a socket's path.
    System.setProperty("java.io.tmpdir", Files.createDirectories(TARGET.resolve("tmp")).toString());
    System.setProperty("test.reports", Files.createDirectories(REPORTS).toString());
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    System.setIn(InputStream.nullInputStream());
    System.setOut(new PrintStream(output, true, UTF_8));
    System.setErr(System.out);
    try (LauncherSession session = LauncherFactory.openSession()) {
      for (String line = requests.readLine(); line != null; line = requests.readLine()) {
        replies.print("\n" + answer(session.getLauncher(), Request.parse(line)) + "\n");
        replies.flush();
      }
    }
  }

  private Reply answer(Launcher launcher, Request request) throws IOException {
    output.to(REPORTS.resolve(request.className() + "-output.txt"));
    AtomicInteger methods = new AtomicInteger();
    PostDiscoveryFilter filter =
        test -> {
          boolean requested = isRequested(test, request);
          methods.addAndGet(requested ? 1 : 0);
          return FilterResult.includedIf(requested);
        };
    TestPlan tests =
        launcher.discover(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(request.className()))
                .filters(filter)
                .configurationParameter(
                    "junit.jupiter.execution.timeout.default", limit(request).toSeconds() + "s")
                .build());
    if (methods.get() == 0) {
      ConsoleReport.CONSOLE.printf(
          "%s has no such test with the tags %s%n", request.className(), request.tags());
      return new Reply(Tally.FAILED, request.firstSeed());
    }
    Seeds.allow(request.firstSeed(), request.sweepTime().dividedBy(methods.get()));
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    launcher.execute(tests, listener);
    TestExecutionSummary summary = listener.getSummary();
    long skipped =
        summary.getTestsSkippedCount()
            + summary.getTestsAbortedCount()
            + summary.getContainersAbortedCount();
    return new Reply(
        new Tally(summary.getTestsSucceededCount(), summary.getTotalFailureCount(), skipped),
        Seeds.next());
  }

  private static boolean isRequested(TestDescriptor test, Request request) {
    return test.getSource().orElse(null) instanceof MethodSource method
        && (request.method().isEmpty() || request.method().equals(method.getMethodName()))
        && test.getTags().stream().map(TestTag::getName).collect(toSet()).equals(request.tags());
  }

  /** Returns the limit for a method without a timeout of its own. */
  private static Duration limit(Request request) {
    boolean isShort = Collections.disjoint(request.tags(), Set.of("long", "sweep", "speed"));
    return Duration.ofMinutes(isShort ? 20 : 60).plus(request.sweepTime());
  }

  /** Loggers keep the stream that they saw first, so one stream serves all classes. */
  private static final class Redirect extends OutputStream {
    private OutputStream file = OutputStream.nullOutputStream();

    synchronized void to(Path next) throws IOException {
      file.close();
      // An interrupt would close a stream of java.nio.
      file = new FileOutputStream(next.toFile(), true);
    }

    @Override
    public synchronized void write(int value) throws IOException {
      file.write(value);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
      file.write(bytes, offset, length);
    }
  }
}
