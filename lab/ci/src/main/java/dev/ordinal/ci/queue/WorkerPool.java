package dev.ordinal.ci.queue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Keeps a few idle JVMs, because a new one spends seconds on loading and compiling classes. */
final class WorkerPool {
  private static final int MAX_IDLE = 4;

  private final Path root;
  private final List<String> jvmFlags;
  private final Consumer<Worker> crashed;

  /** The most recently used is the last. */
  private final List<Worker> idle = new ArrayList<>();

  /**
   * Makes an empty pool.
   *
   * @param crashed gets each JVM that has crashed after its last class
   */
  WorkerPool(Path root, List<String> jvmFlags, Consumer<Worker> crashed) {
    this.crashed = crashed;
    this.root = root;
    this.jvmFlags = jvmFlags;
  }

  synchronized Worker take(String module) throws IOException {
    Optional<Worker> warm =
        idle.reversed().stream().filter(worker -> worker.module().equals(module)).findFirst();
    warm.ifPresent(idle::remove);
    return warm.isPresent() ? warm.get() : new Worker(root, module, jvmFlags);
  }

  /** Starts a JVM with the optimising compiler. The caller stops it. */
  Worker startOptimising(String module) throws IOException {
    List<String> flags = new ArrayList<>(List.of("-XX:TieredStopAtLevel=4"));
    flags.addAll(jvmFlags);
    return new Worker(root, module, flags);
  }

  void giveBack(Worker worker) throws InterruptedException {
    synchronized (this) {
      idle.add(worker);
    }
    shrinkTo(MAX_IDLE);
  }

  void stopIdle() throws InterruptedException {
    shrinkTo(0);
  }

  private void shrinkTo(int size) throws InterruptedException {
    List<Worker> surplus = new ArrayList<>();
    synchronized (this) {
      while (idle.size() > size) {
        surplus.add(idle.removeFirst());
      }
    }
    for (Worker worker : surplus) {
      stop(worker);
    }
  }

  void stop(Worker worker) throws InterruptedException {
    if (worker.stop()) {
      crashed.accept(worker);
    }
  }
}
