package dev.ordinal.ci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.ordinal.testsupport.WorkerMain;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** The JVM of a {@link WorkerMain}. One thread uses it at a time. */
final class Worker {
  private static final Duration EXIT_LIMIT = Duration.ofSeconds(30);

  /** The JVM has crashed or hung, and is gone. */
  static final class Lost extends Exception {
    Lost(String message) {
      super(message);
    }
  }

  private final TestModule module;
  private final Process process;

  /** An empty element says that the JVM has ended. */
  private final BlockingQueue<Optional<String>> replies = new LinkedBlockingQueue<>();

  private final List<String> printed = new ArrayList<>();

  Worker(TestModule module) throws IOException {
    this.module = module;
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder builder =
        new ProcessBuilder(java, "@" + TestModule.ARGUMENTS, WorkerMain.class.getName())
            .directory(module.folder().toFile())
            .redirectErrorStream(true);
    builder.environment().putAll(module.environment());
    process = builder.start();
    Thread reader = Thread.ofPlatform().daemon().start(this::read);
    Thread.ofPlatform().daemon().start(() -> awaitEnd(reader));
  }

  TestModule module() {
    return module;
  }

  /** Sends a request of {@link WorkerMain} about {@code job}, and returns the reply. */
  String ask(String verb, Job job, Duration limit) throws Lost, InterruptedException {
    try {
      String request = verb + " " + job.className() + " " + job.tags() + "\n";
      process.getOutputStream().write(request.getBytes(UTF_8));
      process.getOutputStream().flush();
    } catch (IOException _) {
      // The JVM has ended, and the replies say so.
    }
    Optional<String> reply = replies.poll(limit.toNanos(), NANOSECONDS);
    if (reply == null) {
      kill();
      throw new Lost("it did not end within " + limit.toSeconds() + " s, so its JVM was killed");
    }
    if (reply.isEmpty()) {
      throw new Lost("its JVM ended with exit code " + process.exitValue());
    }
    return reply.get();
  }

  /**
   * Returns the lines that the JVM has printed since the last call: failures, skips and crashes.
   */
  synchronized List<String> takePrinted() {
    List<String> lines = List.copyOf(printed);
    printed.clear();
    return lines;
  }

  /** Lets the JVM run its shutdown hooks, and waits for its end. Returns whether it has crashed. */
  boolean stop() throws InterruptedException {
    try {
      process.getOutputStream().close();
    } catch (IOException _) {
      // The JVM has ended already.
    }
    if (!process.waitFor(EXIT_LIMIT)) {
      kill();
      return false;
    }
    return process.exitValue() != 0;
  }

  private void kill() throws InterruptedException {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.toHandle().destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
    process.waitFor();
  }

  private void read() {
    try (BufferedReader lines = process.inputReader(UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith(WorkerMain.REPLY)) {
          replies.add(Optional.of(line.substring(WorkerMain.REPLY.length())));
        } else if (!line.isEmpty()) {
          keep(line);
        }
      }
    } catch (IOException e) {
      keep("cannot read the output of the JVM: " + e);
    }
  }

  private synchronized void keep(String line) {
    printed.add(line);
  }

  /** A child of a test may keep the output open after the JVM has ended. */
  private void awaitEnd(Thread reader) {
    try {
      process.waitFor();
      reader.join(EXIT_LIMIT);
      replies.add(Optional.empty());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
