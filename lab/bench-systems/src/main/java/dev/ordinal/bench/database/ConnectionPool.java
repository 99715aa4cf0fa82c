package dev.ordinal.bench.database;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.bench.placement.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Connections to a database, with as many threads. A caller decides in the callback of its last
 * commit, so a busy pool wakes no thread for it. Thread-safe.
 */
final class ConnectionPool implements AutoCloseable {
  private final List<Database> all = new ArrayList<>();
  private final BlockingQueue<Database> idle = new LinkedBlockingQueue<>();

  /** At most one for each caller. */
  private final BlockingQueue<Call> waiting = new LinkedBlockingQueue<>();

  private final ExecutorService threads;

  private record Call(Decision decision, CompletableFuture<int[]> nodes) {}

  ConnectionPool(int size, Supplier<Database> connect) {
    this.threads = Executors.newFixedThreadPool(size);
    try {
      while (all.size() < size) {
        all.add(connect.get());
      }
    } catch (RuntimeException failed) {
      close();
      throw failed;
    }
    idle.addAll(all);
  }

  /** Runs {@code action} in this thread, as soon as a connection is idle. */
  <T> T call(Function<Database, T> action) {
    Database database = Uninterruptibles.takeUninterruptibly(idle);
    try {
      return action.apply(database);
    } finally {
      idle.add(database);
    }
  }

  /** As {@link Database#place}, together with all waiting decisions if the database pipelines. */
  CompletableFuture<int[]> place(Decision decision) {
    Call call = new Call(decision, new CompletableFuture<>());
    waiting.add(call);
    threads.execute(this::serve);
    return call.nodes;
  }

  private void serve() {
    List<Call> calls = new ArrayList<>();
    if (waiting.drainTo(calls, all.getFirst().pipelines() ? Integer.MAX_VALUE : 1) == 0) {
      return;
    }
    try {
      List<Decision> decisions = calls.stream().map(Call::decision).toList();
      List<int[]> answers = call(database -> database.place(decisions));
      for (int i = 0; i < calls.size(); i++) {
        calls.get(i).nodes.complete(answers.get(i));
      }
    } catch (RuntimeException failure) {
      calls.forEach(call -> call.nodes.completeExceptionally(failure));
    }
  }

  /** Closing the connections also ends the calls that still wait. */
  @Override
  public void close() {
    threads.shutdown();
    all.forEach(Database::close);
  }
}
