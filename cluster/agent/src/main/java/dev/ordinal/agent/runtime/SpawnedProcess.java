package dev.ordinal.agent.runtime;

import dev.ordinal.common.Host;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A process in a session of its own, with an empty input. {@link ProcessBuilder} would execute two
 * more programs for that, its helper and {@code setsid}, which cost more than a short task.
 */
final class SpawnedProcess extends Process {
  private static final long STACK_BYTES = 256 << 10;

  /** One thread for each running process. */
  private static final Executor REAPERS =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("reaper").stackSize(STACK_BYTES).factory());

  private final ProcessHandle handle;
  private final List<PosixSpawn.Pipe> pipes;
  private final CompletableFuture<PosixSpawn.End> end;

  private SpawnedProcess(int id, List<PosixSpawn.Pipe> pipes) {
    this.handle = ProcessHandle.of(id).orElseThrow(); // A process exists until it is reaped.
    this.pipes = pipes;
    this.end = CompletableFuture.supplyAsync(() -> reap(id), REAPERS);
  }

  /**
   * Starts a process. Needs {@link PosixSpawn#isAvailable}.
   *
   * @param what has a directory. Output and errors both go to pipes, or are both discarded
   */
  static Process start(ProcessBuilder what) throws IOException {
    List<PosixSpawn.Pipe> pipes = new ArrayList<>();
    try (Arena arena = Arena.ofConfined()) {
      PosixSpawn system = new PosixSpawn(arena);
      try {
        if (what.redirectOutput().equals(ProcessBuilder.Redirect.PIPE)) {
          pipes.add(system.pipe());
          pipes.add(system.pipe());
        }
        return new SpawnedProcess(system.spawn(what, pipes), pipes);
      } finally {
        pipes.forEach(pipe -> system.close(pipe.writer()));
      }
    } catch (IOException e) {
      for (PosixSpawn.Pipe pipe : pipes) {
        pipe.reader().close();
      }
      throw e;
    }
  }

  private static PosixSpawn.End reap(int id) {
    try (Arena arena = Arena.ofConfined()) {
      return new PosixSpawn(arena).reap(id);
    }
  }

  @Override
  public OutputStream getOutputStream() {
    return OutputStream.nullOutputStream();
  }

  @Override
  public InputStream getInputStream() {
    return pipes.isEmpty() ? InputStream.nullInputStream() : pipes.getFirst().reader();
  }

  @Override
  public InputStream getErrorStream() {
    return pipes.isEmpty() ? InputStream.nullInputStream() : pipes.getLast().reader();
  }

  @Override
  public int waitFor() throws InterruptedException {
    Host.system().await(end);
    return exitValue();
  }

  @Override
  public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
    return Host.system().await(end, Duration.ofNanos(unit.toNanos(timeout)));
  }

  @Override
  public int exitValue() {
    if (isAlive()) {
      throw new IllegalThreadStateException("the process still runs");
    }
    return end().code();
  }

  /** Waits for its end. */
  PosixSpawn.End end() {
    return end.join();
  }

  @Override
  public boolean isAlive() {
    return !end.isDone();
  }

  @Override
  public CompletableFuture<Process> onExit() {
    return end.thenApply(_ -> this);
  }

  @Override
  public ProcessHandle toHandle() {
    return handle;
  }

  @Override
  public void destroy() {
    boolean _ = handle.destroyForcibly();
  }
}
