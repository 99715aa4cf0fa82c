package dev.ordinal.microbench;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/** The processor time of this process by kind of thread, native ones included. Linux only. */
record ThreadTimes(Map<Kind, Long> nanos) {
  /** What a thread does. The JIT compilers are left out, because they stop after a warm-up. */
  enum Kind {
    APPLY,
    UPKEEP,
    FLUSH,
    COMPACTION,
    GC
  }

  static ThreadTimes now() throws IOException {
    Map<Kind, Long> nanos = new EnumMap<>(Kind.class);
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
      for (Path thread : threads) {
        add(thread, nanos);
      }
    }
    return new ThreadTimes(nanos);
  }

  private static void add(Path thread, Map<Kind, Long> nanos) throws IOException {
    try {
      String name = Files.readString(thread.resolve("comm"));
      String figures = Files.readString(thread.resolve("schedstat"));
      if (!name.contains("Compiler")) {
        nanos.merge(
            kind(name), Long.valueOf(figures.substring(0, figures.indexOf(' '))), Long::sum);
      }
    } catch (NoSuchFileException _) {
      // The thread has ended.
    }
  }

  private static Kind kind(String name) {
    if (name.startsWith("rocksdb:high")) {
      return Kind.FLUSH;
    }
    if (name.startsWith("rocksdb") || name.startsWith("journal-merge")) {
      return Kind.COMPACTION;
    }
    if (name.startsWith("journal")) {
      return Kind.UPKEEP;
    }
    return name.startsWith("G") || name.startsWith("VM") ? Kind.GC : Kind.APPLY;
  }

  long of(Kind kind) {
    return nanos.getOrDefault(kind, 0L);
  }

  long since(ThreadTimes before, Kind kind) {
    return of(kind) - before.of(kind);
  }
}
