package dev.ordinal.bench.faults;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.bench.system.SystemFailure;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Delays {@code fsync} and {@code fdatasync} in child processes, whatever their language. A seccomp
 * filter hands each such call to this process, which lets it continue when its time has come.
 */
final class SyncDelay implements AutoCloseable {
  private static final Calls CALLS =
      System.getProperty("os.arch").equals("aarch64")
          ? new Calls(82, 83, 277, 29, 73, 57)
          : new Calls(74, 75, 317, 16, 271, 3);

  private static final long SET_MODE_FILTER = 1;

  /** NEW_LISTENER, and WAIT_KILLABLE_RECV so that a signal does not restart a delayed call. */
  private static final long FILTER_FLAGS = 8 | 32;

  private static final long RECEIVE = 0xC0502100L;
  private static final long SEND = 0xC0182101L;
  private static final int NOTICE_BYTES = 80;
  private static final int RESPONSE_BYTES = 24;
  private static final int RESPONSE_FLAGS_AT = 20;
  private static final int CONTINUE = 1;
  private static final short POLLIN = 1;
  private static final int POLL_EVENTS_AT = 4;
  private static final int POLL_RESULT_AT = 6;
  private static final long LOOK_NANOS = 2_000_000;
  private static final long IDLE_LOOK_NANOS = 100_000_000;

  private static final MethodHandle SYSCALL = linkSyscall();

  private volatile long delayNanos;
  private volatile boolean closed;
  private @Nullable Thread server;

  /** The numbers of the system calls, which depend on the processor. */
  private record Calls(int fsync, int fdatasync, int seccomp, int ioctl, int ppoll, int close) {}

  private record Waiting(long id, long sinceNanos) {}

  /** Calls {@code start}, once. The syncs of the processes that it starts can be delayed. */
  <T> T intercept(Callable<T> start) throws InterruptedException {
    // A filter is inherited from the calling thread and cannot be removed, so it gets its own.
    FutureTask<T> task =
        new FutureTask<>(() -> {
          int listener = installFilter();
          server = Thread.ofPlatform().daemon().name("sync-delay").start(() -> serve(listener));
          return start.call();
        });
    Thread.ofPlatform().start(task);
    try {
      return task.get();
    } catch (ExecutionException e) {
      throw new SystemFailure("cannot start a replica: " + e.getCause());
    }
  }

  /** From now on each sync takes this much longer, also those that wait already. */
  void set(Duration delay) {
    delayNanos = delay.toNanos();
  }

  private static int installFilter() {
    long[] program = {
      instruction(0x20, 0, 0), // Load the number of the call.
      instruction(0x15, 2, CALLS.fsync),
      instruction(0x15, 1, CALLS.fdatasync),
      instruction(0x06, 0, 0x7FFF0000), // Allow it.
      instruction(0x06, 0, 0x7FC00000) // Notify the listener.
    };
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment header = arena.allocate(2 * Long.BYTES, Long.BYTES);
      header.set(JAVA_SHORT, 0, (short) program.length);
      header.set(ADDRESS, Long.BYTES, arena.allocateFrom(JAVA_LONG, program));
      long listener = syscall(CALLS.seccomp, SET_MODE_FILTER, FILTER_FLAGS, header.address());
      if (listener < 0) {
        throw new SystemFailure("the kernel cannot delay syncs; use Linux 5.19 or newer");
      }
      return (int) listener;
    }
  }

  /** A {@code struct sock_filter}, little-endian. A comparison that holds skips {@code jump}. */
  private static long instruction(long code, long jump, long operand) {
    return code | jump << Short.SIZE | operand << Integer.SIZE;
  }

  private void serve(int listener) {
    Deque<Waiting> waiting = new ArrayDeque<>();
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(NOTICE_BYTES, Long.BYTES);
      while (!closed) {
        if (poll(listener, buffer, waiting.isEmpty() ? IDLE_LOOK_NANOS : LOOK_NANOS)
            && syscall(CALLS.ioctl, listener, RECEIVE, buffer.fill((byte) 0).address()) == 0) {
          waiting.add(new Waiting(buffer.get(JAVA_LONG, 0), System.nanoTime()));
        }
        while (!waiting.isEmpty() && isDue(waiting.getFirst())) {
          resume(listener, buffer.asSlice(0, RESPONSE_BYTES), waiting.removeFirst());
        }
      }
    } finally {
      long _ = syscall(CALLS.close, listener, 0, 0);
    }
  }

  private boolean isDue(Waiting call) {
    return System.nanoTime() - call.sinceNanos >= delayNanos;
  }

  /** Whether a call has arrived. {@code buffer} holds a {@code pollfd} and a {@code timespec}. */
  private static boolean poll(int listener, MemorySegment buffer, long nanos) {
    buffer.fill((byte) 0).set(JAVA_INT, 0, listener);
    buffer.set(JAVA_SHORT, POLL_EVENTS_AT, POLLIN);
    buffer.set(JAVA_LONG, 2 * Long.BYTES, nanos);
    return syscall(CALLS.ppoll, buffer.address(), 1, buffer.address() + Long.BYTES) > 0
        && (buffer.get(JAVA_SHORT, POLL_RESULT_AT) & POLLIN) != 0;
  }

  /** This fails harmlessly if the caller has been killed. */
  private static void resume(int listener, MemorySegment response, Waiting call) {
    response.fill((byte) 0).set(JAVA_LONG, 0, call.id);
    response.set(JAVA_INT, RESPONSE_FLAGS_AT, CONTINUE);
    long _ = syscall(CALLS.ioctl, listener, SEND, response.address());
  }

  @SuppressWarnings("restricted") // One function of the C library, with its documented arguments.
  private static MethodHandle linkSyscall() {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow("syscall"),
        FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
        Linker.Option.firstVariadicArg(1));
  }

  private static long syscall(long number, long first, long second, long third) {
    try {
      return (long) SYSCALL.invokeExact(number, first, second, third, 0L);
    } catch (Throwable impossible) {
      throw new AssertionError(impossible);
    }
  }

  /** Call it after the processes have ended: their syncs fail from now on. */
  @Override
  public void close() {
    closed = true;
    if (server != null) {
      Uninterruptibles.joinUninterruptibly(server);
    }
  }
}
