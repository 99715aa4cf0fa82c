package dev.ordinal.agent.runtime;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import com.google.common.base.Throwables;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The functions of glibc 2.34 that start a process and wait for it. */
@SuppressWarnings("restricted")
final class PosixSpawn {
  /** More than each of glibc's opaque structures takes. */
  private static final int STRUCTURE_BYTES = 512;

  private static final int O_RDWR = 2;
  private static final int O_CLOEXEC = 0x80000;
  private static final int SETSIGMASK = 0x08;
  private static final int SETSID = 0x80;
  private static final int EINTR = 4;
  private static final int STANDARD_STREAMS = 3;
  private static final int SIGNAL_BITS = 0x7f;
  private static final int SIGNALED = 128;
  private static final int CODE_MAX = 255;

  private static final String CLOSE_FROM = "posix_spawn_file_actions_addclosefrom_np";

  /** The constants above are those of these systems. */
  private static final boolean IS_AVAILABLE =
      System.getProperty("os.name").equals("Linux")
          && Set.of("amd64", "aarch64").contains(System.getProperty("os.arch"))
          && PosixSpawn.class.getModule().isNativeAccessEnabled()
          && Linker.nativeLinker().defaultLookup().find(CLOSE_FROM).isPresent();

  private static final Map<String, MethodHandle> FUNCTIONS = new ConcurrentHashMap<>();

  private final Arena arena;
  private final MemorySegment errno;

  /** Its calls take their memory from {@code arena}. */
  PosixSpawn(Arena arena) {
    this.arena = arena;
    this.errno = arena.allocate(Linker.Option.captureStateLayout());
  }

  static boolean isAvailable() {
    return IS_AVAILABLE;
  }

  /** A pipe, with the descriptor of the end that a child gets. */
  record Pipe(InputStream reader, int writer) {}

  Pipe pipe() throws IOException {
    MemorySegment ends = arena.allocate(JAVA_INT, 2);
    require("pipe2", ends, O_CLOEXEC);
    int reader = ends.getAtIndex(JAVA_INT, 0);
    int writer = ends.getAtIndex(JAVA_INT, 1);
    try {
      return new Pipe(new FileInputStream("/proc/self/fd/" + reader), writer);
    } catch (IOException e) {
      close(writer);
      throw e;
    } finally {
      close(reader);
    }
  }

  void close(int descriptor) {
    int _ = call("close", descriptor);
  }

  /**
   * Starts a process in a new session, with an empty input, and returns its ID.
   *
   * @param pipes for its output and its errors; none: both are discarded
   */
  int spawn(ProcessBuilder what, List<Pipe> pipes) throws IOException {
    MemorySegment attributes = structure();
    require("posix_spawnattr_init", attributes); // Allocates nothing, and blocks no signal.
    require("posix_spawnattr_setflags", attributes, SETSID | SETSIGMASK);
    MemorySegment actions = structure();
    require("posix_spawn_file_actions_init", actions);
    try {
      require("posix_spawn_file_actions_addopen", actions, 0, text("/dev/null"), O_RDWR, 0);
      for (int stream = 1; stream < STANDARD_STREAMS; stream++) {
        int source = pipes.isEmpty() ? 0 : pipes.get(stream - 1).writer();
        require("posix_spawn_file_actions_adddup2", actions, source, stream);
      }
      require(CLOSE_FROM, actions, STANDARD_STREAMS);
      require("posix_spawn_file_actions_addchdir_np", actions, text(what.directory().getPath()));
      List<String> variables = new ArrayList<>();
      what.environment().forEach((name, value) -> variables.add(name + "=" + value));
      MemorySegment id = arena.allocate(JAVA_INT);
      MemorySegment words = texts(what.command());
      require(
          "posix_spawn", id, words.get(ADDRESS, 0), actions, attributes, words, texts(variables));
      return id.get(JAVA_INT, 0);
    } finally {
      int _ = call("posix_spawn_file_actions_destroy", actions);
    }
  }

  /** The exit code of a process as a shell has it, and its use with that of its reaped children. */
  record End(int code, long cpuNanos, long peakKibibytes) {}

  /** Waits for the end of a child. */
  End reap(int id) {
    MemorySegment usage = structure();
    MemorySegment result = arena.allocate(JAVA_INT);
    while (call("wait4", id, result, 0, usage) < 0) {
      if (errno.get(JAVA_INT, 0) != EINTR) {
        return new End(CODE_MAX, 0, 0);
      }
    }
    int status = result.get(JAVA_INT, 0);
    int signal = status & SIGNAL_BITS;
    // It begins with the seconds and microseconds of the user and the system, and then the peak.
    long[] fields = usage.toArray(ValueLayout.JAVA_LONG);
    return new End(
        signal == 0 ? (status >> Byte.SIZE) & CODE_MAX : SIGNALED + signal,
        TimeUnit.SECONDS.toNanos(fields[0] + fields[2])
            + TimeUnit.MICROSECONDS.toNanos(fields[1] + fields[3]),
        fields[4]);
  }

  private MemorySegment structure() {
    return arena.allocate(STRUCTURE_BYTES, Long.BYTES);
  }

  private MemorySegment text(String text) throws IOException {
    if (text.indexOf(0) >= 0) {
      throw new IOException("the command has a null character");
    }
    return arena.allocateFrom(text);
  }

  private MemorySegment texts(List<String> texts) throws IOException {
    MemorySegment array = arena.allocate(ADDRESS, texts.size() + 1L);
    for (int index = 0; index < texts.size(); index++) {
      array.setAtIndex(ADDRESS, index, text(texts.get(index)));
    }
    return array;
  }

  private void require(String function, Object... arguments) throws IOException {
    int result = call(function, arguments);
    if (result != 0) {
      int error = result < 0 ? errno.get(JAVA_INT, 0) : result;
      MemorySegment message = structure();
      int _ = call("__xpg_strerror_r", error, message, message.byteSize());
      throw new IOException("%s has failed: %s".formatted(function, message.getString(0)));
    }
  }

  /** Calls a function that returns an int. The types of the arguments give its signature. */
  private int call(String function, Object... arguments) {
    MethodHandle handle = FUNCTIONS.computeIfAbsent(function, _ -> link(function, arguments));
    try {
      return (int) handle.invokeExact(errno, arguments);
    } catch (Throwable e) {
      Throwables.throwIfUnchecked(e);
      throw new IllegalStateException(function + " cannot be called", e);
    }
  }

  private static MethodHandle link(String function, Object[] arguments) {
    Linker linker = Linker.nativeLinker();
    MemoryLayout[] layouts =
        Stream.of(arguments).map(PosixSpawn::layout).toArray(MemoryLayout[]::new);
    return linker
        .downcallHandle(
            linker.defaultLookup().findOrThrow(function),
            FunctionDescriptor.of(JAVA_INT, layouts),
            Linker.Option.captureCallState("errno"))
        .asSpreader(Object[].class, arguments.length);
  }

  private static MemoryLayout layout(Object argument) {
    if (argument instanceof MemorySegment) {
      return ADDRESS;
    }
    return argument instanceof Long ? ValueLayout.JAVA_LONG : JAVA_INT;
  }
}
