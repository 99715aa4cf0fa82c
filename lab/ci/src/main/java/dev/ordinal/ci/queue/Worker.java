package dev.ordinal.ci.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.ordinal.ci.project.Built;
import dev.ordinal.testsupport.protocol.Reply;
import dev.ordinal.testsupport.protocol.Request;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** The JVM of a {@code WorkerMain}. One thread uses it at a time. */
final class Worker {
  private static final Duration EXIT_LIMIT = Duration.ofSeconds(30);

  /** Testcontainers starts no containers of its own: they would come from a registry. */
  private static final Map<String, String> VARIABLES =
      Map.of(
          "TESTCONTAINERS_RYUK_DISABLED", "true",
          "TESTCONTAINERS_CHECKS_DISABLE", "true",
          "TESTCONTAINERS_HOST_OVERRIDE", "127.0.0.1");

  /** The JVM has crashed or hung, and is gone. */
  static final class Lost extends Exception {
    Lost(String message) {
      super(message);
    }
  }

  private final String module;
  private final List<Job> served = new ArrayList<>();
  private final Process process;

  /** An empty element says that the JVM has ended. */
  private final BlockingQueue<Optional<String>> replies = new LinkedBlockingQueue<>();

  private final List<String> printed = new ArrayList<>();

  Worker(Path root, String module, List<String> jvmFlags) throws IOException {
    this.module = module;
    Built built = Built.read(root.resolve(module));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(built.jvmFlags());
    command.addAll(jvmFlags);
    command.addAll(List.of("-cp", built.classPath(), "dev.ordinal.testsupport.WorkerMain"));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(root.resolve(module).toFile())
            .redirectErrorStream(true);
    builder.environment().putAll(VARIABLES);
    // Tests start Maven and the launcher.
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    process = builder.start();
    Thread reader = Thread.ofPlatform().daemon().start(this::read);
    Thread.ofPlatform().daemon().start(() -> awaitEnd(reader));
  }

  String module() {
    return module;
  }

  List<Job> served() {
    return served;
  }

  /** Returns the time that the JVM and its ended children have computed. Only Linux tells it. */
  Duration processorTime() {
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
      // After the name, the 12th to 15th field are utime, stime, cutime and cstime, in 10 ms.
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      return Duration.ofMillis(10 * Arrays.stream(fields, 11, 15).mapToLong(Long::parseLong).sum());
    } catch (IOException _) {
      return Duration.ZERO;
    }
  }

  /** Sends the request for {@code job}, and waits for the reply. */
  Reply ask(Job job, Request request, Duration limit) throws Lost, InterruptedException {
    served.add(job);
    try {
      process.getOutputStream().write((request + "\n").getBytes(UTF_8));
      process.getOutputStream().flush();
    } catch (IOException _) {
      // The JVM has ended, and the replies say so.
    }
    Optional<String> reply = replies.poll(limit.toNanos(), NANOSECONDS);
    if (reply == null) {
      kill(process);
      throw new Lost("it did not end within " + limit.toSeconds() + " s, so its JVM was killed");
    }
    if (reply.isEmpty()) {
      throw new Lost("its JVM ended with exit code " + process.exitValue());
    }
    return Reply.parse(reply.get());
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
      kill(process);
      return false;
    }
    return process.exitValue() != 0;
  }

  static void kill(Process process) throws InterruptedException {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.toHandle().destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
    process.waitFor();
  }

  private void read() {
    try (BufferedReader lines = process.inputReader(UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith(Reply.PREFIX)) {
          replies.add(Optional.of(line));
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
