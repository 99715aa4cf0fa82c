package dev.ordinal.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One replica's process; it can be killed and started again on the same directory. */
public final class ReplicaProcess {
  /** In a training run, a JVM writes what it has learned as it ends, perhaps at a low priority. */
  private static final int STOP_SECONDS_MAX = LocalTls.administrator().isPresent() ? 600 : 15;

  private final int node;
  private final List<String> command;
  private final Path output;
  private @Nullable Process process;

  /** Whether it should be running: it was started and not stopped on purpose. */
  private boolean wanted;

  private volatile boolean paused;
  private boolean retired;

  ReplicaProcess(int node, List<String> command, Path output) {
    this.node = node;
    this.command = List.copyOf(command);
    this.output = output;
  }

  public int node() {
    return node;
  }

  /** The file with the process's output. */
  public Path output() {
    return output;
  }

  /**
   * Starts it. Throws {@link IllegalStateException} if it runs already, or its cluster is closed.
   */
  public synchronized void start() {
    if (retired) {
      throw new IllegalStateException("the cluster of replica %d is closed".formatted(node));
    }
    if (isRunning()) {
      throw new IllegalStateException("replica " + node + " runs already, pid " + pid());
    }
    wanted = true;
    paused = false;
    try {
      process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
              .start();
      Leftovers.note(process.toHandle(), output);
    } catch (IOException e) {
      throw new UncheckedIOException("replica " + node + " cannot be started: " + command, e);
    }
  }

  /** Whether it should be running: it was started and not stopped on purpose. */
  synchronized boolean isWanted() {
    return wanted;
  }

  /** Starts it if it ended by itself; returns whether it did. */
  synchronized boolean startAgain() {
    if (!wanted || isRunning()) {
      return false;
    }
    start();
    return true;
  }

  public synchronized boolean isRunning() {
    return process != null && process.isAlive();
  }

  /** The process id; of the last process if none runs. */
  public synchronized long pid() {
    return started().pid();
  }

  /** Ends it with SIGKILL, as {@code kill -9} does, and waits until it is gone. */
  public void kill() {
    unwanted().destroyForcibly().onExit().join();
  }

  /** Asks it to end with SIGTERM, and kills it if it takes longer than 15 s. */
  public void stop() {
    Process ending = unwanted();
    if (paused) {
      resume();
    }
    ending.destroy();
    try {
      if (!ending.waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
        ending.destroyForcibly().waitFor();
      }
    } catch (InterruptedException e) {
      ending.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  /** As {@link #stop}, and prevents any later start. */
  void retire() {
    synchronized (this) {
      retired = true;
    }
    stop();
    Leftovers.forget(output);
  }

  /** Freezes it: its connections stay open, and nothing answers. */
  public void pause() {
    paused = true;
    signal("STOP");
  }

  /** Ends a {@link #pause}. */
  public void resume() {
    signal("CONT");
    paused = false;
  }

  /** Completes with the exit code of the current process. */
  public CompletableFuture<Integer> onExit() {
    return started().onExit().thenApply(Process::exitValue);
  }

  private synchronized Process started() {
    if (process == null) {
      throw new IllegalStateException("replica " + node + " was never started");
    }
    return process;
  }

  private synchronized Process unwanted() {
    wanted = false;
    return started();
  }

  /** Java itself sends no other signals than those that end a process. */
  private void signal(String name) {
    Process to = started();
    if (!to.isAlive()) {
      return;
    }
    try {
      new ProcessBuilder("kill", "-" + name, Long.toString(to.pid())).start().onExit().join();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot send SIG%s to replica %d".formatted(name, node), e);
    }
  }
}
