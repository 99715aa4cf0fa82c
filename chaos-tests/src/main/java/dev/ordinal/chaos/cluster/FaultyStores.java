package dev.ordinal.chaos.cluster;

import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.consensus.log.LogFailure;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.journal.store.RowBatch;
import dev.ordinal.journal.store.StateDatabase;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.server.data.Stores;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The normal log and state, plus the fault of a {@link FaultNote}. Few of their methods write to a
 * disk; a reflective proxy forwards the others.
 */
record FaultyStores(FaultNote note) implements Stores {
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private static final long DYING_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(5);

  /** These may come only every 30 s: too seldom for a run to wait. */
  private static final Set<DiskWrite> RARE =
      EnumSet.of(
          DiskWrite.STATE,
          DiskWrite.STATE_SUPERSEDED,
          DiskWrite.STATE_NEWEST,
          DiskWrite.STATE_FLUSH);

  /** The exit code of a process killed by SIGKILL. */
  private static final int KILLED = 137;

  @Override
  public LogStore log(LogStore log) {
    return faulty(
        LogStore.class,
        log,
        reason -> new LogFailure(LogFailure.Kind.STORAGE, reason, new IOException(reason)));
  }

  /** A journal collects twice a second. While a fault waits for a rare write, that also flushes. */
  @Override
  public StateStore state(StateStore state) {
    return proxy(
        StateStore.class,
        (_, method, arguments) -> {
          if (method.getName().equals("collect") && RARE.contains(note.target())) {
            long _ = state.flush();
          }
          return pass(state, method, arguments);
        });
  }

  @Override
  public StateDatabase database(StateDatabase database) {
    return faulty(
        StateDatabase.class,
        database,
        reason -> new StorageFailure(StorageFailure.Kind.STORAGE, reason, new IOException(reason)));
  }

  private <T> T faulty(Class<T> type, T store, Function<String, RuntimeException> refusal) {
    return proxy(
        type,
        (_, method, arguments) -> {
          DiskWrite write = arguments == null ? writeOf(method) : writeOf(method, arguments);
          DiskFault fault = write == null ? null : note.strike(write);
          if (write == null || fault == null) {
            return pass(store, method, arguments);
          }
          strikeBefore(fault, write, refusal);
          Object answer = pass(store, method, arguments);
          if (store instanceof StateDatabase database) {
            database.flush(); // as RocksDB may at any moment; else the write would die too
          }
          strikeAfter(fault, refusal);
          return answer;
        });
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static @Nullable DiskWrite writeOf(Method method) {
    return method.getName().equals("flush") ? DiskWrite.STATE_FLUSH : null;
  }

  /** Null: the method writes nothing. */
  private static @Nullable DiskWrite writeOf(Method method, Object[] arguments) {
    return switch (method.getName()) {
      case "dropFiles" -> DiskWrite.STATE_COLLECT;
      case "write" ->
          arguments[0] instanceof RowBatch rows ? DiskWrite.of(rows) : logWrite(arguments);
      default -> null;
    };
  }

  private static DiskWrite logWrite(Object[] arguments) {
    boolean cuts =
        ((List<?>) arguments[1])
            .stream()
                .anyMatch(change ->
                    change instanceof LogChange.RaiseBase
                        || change instanceof LogChange.TruncateFrom);
    return cuts ? DiskWrite.LOG_CUT : DiskWrite.LOG;
  }

  private static @Nullable Object pass(Object store, Method method, Object @Nullable [] arguments)
      throws Throwable {
    try {
      return method.invoke(store, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  private void strikeBefore(
      DiskFault fault, DiskWrite write, Function<String, RuntimeException> refusal) {
    switch (fault) {
      case SLOW -> LockSupport.parkNanos(SLOW_NANOS);
      case HUNG -> note.awaitRepair(write);
      case FULL -> throw refusal.apply("injected fault: no space left on device");
      case FAILED_WRITE -> throw refusal.apply("injected fault: write failed");
      case DEATH_BEFORE -> Runtime.getRuntime().halt(KILLED);
      case DEATH_DURING -> Thread.ofPlatform().start(FaultyStores::dieSoon);
      case FAILED_SYNC, DEATH_AFTER -> {}
    }
  }

  private static void dieSoon() {
    LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(DYING_NANOS_MAX));
    Runtime.getRuntime().halt(KILLED);
  }

  private static void strikeAfter(DiskFault fault, Function<String, RuntimeException> refusal) {
    switch (fault) {
      case FAILED_SYNC -> throw refusal.apply("injected fault: sync failed");
      case DEATH_DURING, DEATH_AFTER -> Runtime.getRuntime().halt(KILLED);
      case SLOW, HUNG, FULL, FAILED_WRITE, DEATH_BEFORE -> {}
    }
  }
}
