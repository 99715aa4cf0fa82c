package dev.ordinal.testsupport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * A JVM that runs test classes for the queue of {@code lab/ci}, in the folder of their module. Each
 * line of its input is a request, {@code VERB CLASS TAG-EXPRESSION}, and gets one reply.
 */
public final class WorkerMain {
  /** Asks whether the class has a matching test. The reply is {@code true} or {@code false}. */
  public static final String FIND = "find";

  /** Runs the matching tests of the class. The reply is a {@link Tally}. */
  public static final String RUN = "run";

  /** Begins a reply. The JVM and the children of tests write to the same stream. */
  public static final String REPLY = "ordinal-worker-reply: ";

  private static final Path TARGET = Path.of("target").toAbsolutePath();
  private static final Path REPORTS = TARGET.resolve("failsafe-reports");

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
    // Failsafe also sets these after the start. So @TempDir stays short enough for a socket's path.
    System.setProperty("java.io.tmpdir", Files.createDirectories(TARGET.resolve("tmp")).toString());
    System.setProperty("test.reports", Files.createDirectories(REPORTS).toString());
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    System.setIn(InputStream.nullInputStream());
    System.setOut(new PrintStream(output, true, UTF_8));
    System.setErr(System.out);
    try (LauncherSession session = LauncherFactory.openSession()) {
      for (String line = requests.readLine(); line != null; line = requests.readLine()) {
        String[] words = line.split(" ", 3);
        String reply = answer(session.getLauncher(), words[0], words[1], words[2]);
        replies.print("\n" + REPLY + reply + "\n");
        replies.flush();
      }
    }
  }

  private String answer(Launcher launcher, String verb, String className, String tags)
      throws IOException {
    LauncherDiscoveryRequest tests =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(selectClass(className))
            .filters(TagFilter.includeTags(tags))
            .build();
    if (verb.equals(FIND)) {
      return String.valueOf(launcher.discover(tests).containsTests());
    }
    output.to(REPORTS.resolve(className + "-output.txt"));
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    launcher.execute(tests, listener);
    TestExecutionSummary summary = listener.getSummary();
    long skipped =
        summary.getTestsSkippedCount()
            + summary.getTestsAbortedCount()
            + summary.getContainersAbortedCount();
    return new Tally(summary.getTestsSucceededCount(), summary.getTotalFailureCount(), skipped)
        .toString();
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
