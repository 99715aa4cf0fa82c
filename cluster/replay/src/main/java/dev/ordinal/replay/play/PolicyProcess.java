package dev.ordinal.replay.play;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.batch.protocol.ProtocolJson;
import dev.ordinal.common.Printable;
import dev.ordinal.proto.scheduler.v1.Plan;
import dev.ordinal.proto.scheduler.v1.State;
import java.io.EOFException;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A custom job scheduler in a child process, which reads states and writes plans as JSON lines. */
public final class PolicyProcess implements Planner {
  private static final Pattern SCRIPT = Pattern.compile("([\\w-]+)\\.[A-Za-z]+(?=[\\s'\"]|$)");
  private static final Pattern PROGRAM = Pattern.compile("(?:^|[\\s/])([\\w.-]+)(?=[\\s'\"]|$)");
  private static final int LINE_LENGTH_MAX = 32 << 20;
  private static final int SHOWN_LENGTH_MAX = 100;

  /** A child has this time to exit after the end of its input or output. */
  private static final Duration GRACE = Duration.ofSeconds(10);

  /** With these exit codes a shell says that it cannot run or find a program. */
  private static final Set<Integer> NOT_STARTED = Set.of(126, 127);

  private final String command;
  private final Duration timeout;
  private final Process process;

  /** Does all reads and writes, because those of a pipe have no timeout. */
  private final ExecutorService pipe =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("policy").factory());

  private boolean owesPlan;

  private PolicyProcess(String command, Duration timeout) {
    this.command = command;
    this.timeout = timeout;
    ProcessBuilder shell =
        new ProcessBuilder("/bin/sh", "-c", command).redirectError(ProcessBuilder.Redirect.INHERIT);
    shell.environment().put("ORDINAL_REPLAY", "1");
    try {
      this.process = shell.start();
    } catch (IOException failure) {
      throw failed("could not be started: " + failure.getMessage());
    }
  }

  /**
   * Makes a contender of a shell command. It has the name of the script, or else of the program.
   *
   * @param timeout the real time that it has for each plan
   */
  public static Contender contender(String command, Duration timeout) {
    if (command.isBlank()) {
      throw new IllegalArgumentException("--exec needs a command, such as 'python3 policy.py'");
    }
    String name =
        Stream.of(SCRIPT, PROGRAM)
            .flatMap(form -> form.matcher(command).results())
            .map(found -> found.group(1))
            .findFirst()
            .orElse("exec");
    return new Contender.OfPlanner(
        PolicyFile.schedulerName(name), () -> new PolicyProcess(command, timeout));
  }

  @Override
  public Plan answer(List<State> parts) {
    owesPlan = true;
    String line = await(pipe.submit(() -> exchange(parts)));
    try {
      Plan plan = ProtocolJson.readRequest(line, Plan.newBuilder()).build();
      owesPlan = false;
      return plan;
    } catch (IllegalArgumentException malformed) {
      throw failed(
          "wrote '%s', but %s. Print everything but plans to standard error"
              .formatted(
                  Printable.line(Ascii.truncate(line, SHOWN_LENGTH_MAX, "...")),
                  malformed.getMessage()));
    }
  }

  private String await(Future<String> line) {
    try {
      return Uninterruptibles.getUninterruptibly(line, timeout);
    } catch (TimeoutException _) {
      throw failed(
          "sent no plan within %d s; write one line for each state and flush it,"
                  .formatted(timeout.toSeconds())
              + " or raise --exec-timeout");
    } catch (ExecutionException failure) {
      Throwables.throwIfUnchecked(Objects.requireNonNull(failure.getCause()));
      throw failed(howItEnded());
    }
  }

  private String exchange(List<State> parts) throws IOException {
    Reader plans = process.inputReader(StandardCharsets.UTF_8);
    Writer states = process.outputWriter(StandardCharsets.UTF_8);
    if (!parts.getFirst().getSnapshot() && plans.ready()) {
      throw failed("wrote more than one line for a state; print other text to standard error");
    }
    for (State part : parts) {
      states.append(ProtocolJson.write(part)).append('\n');
    }
    states.flush();
    StringBuilder line = new StringBuilder();
    for (int next = plans.read(); next != '\n'; next = plans.read()) {
      if (next < 0) {
        throw new EOFException();
      } else if (line.length() == LINE_LENGTH_MAX) {
        throw failed("wrote a line of over 32 MiB; end each plan with a line feed");
      }
      line.append((char) next);
    }
    return line.toString();
  }

  private String howItEnded() {
    if (!awaitExit()) {
      return "closed its input or output; keep both open until the input ends";
    }
    return (NOT_STARTED.contains(process.exitValue())
            ? "could not be started; check the name and the rights of the program"
            : "ended before it sent a plan; it must answer each state until its input ends")
        + " (exit code %d)".formatted(process.exitValue());
  }

  private boolean awaitExit() {
    try {
      return process.waitFor(GRACE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private IllegalArgumentException failed(String what) {
    return new IllegalArgumentException("'%s' %s".formatted(Printable.line(command), what));
  }

  /** Ends its input. Then it kills what is left of it and its children. */
  @Override
  public void close() {
    List<ProcessHandle> children = process.descendants().toList();
    var _ =
        pipe.submit(() -> {
          process.getOutputStream().close();
          return true;
        });
    pipe.shutdown();
    if (owesPlan || !awaitExit()) {
      process.toHandle().destroyForcibly();
    }
    children.forEach(ProcessHandle::destroyForcibly);
  }
}
