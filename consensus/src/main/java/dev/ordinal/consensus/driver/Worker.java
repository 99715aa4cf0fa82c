package dev.ordinal.consensus.driver;

import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jctools.queues.atomic.SpscUnboundedAtomicArrayQueue;

/** A single-threaded executor for one producer. */
final class Worker implements Executor {
  private final Queue<Runnable> queue = new SpscUnboundedAtomicArrayQueue<>(256);
  private final Wakeup wakeup = new Wakeup();
  private final Thread thread;
  private volatile boolean closing;

  Worker(String name, Consumer<Throwable> failed) {
    this.thread =
        Thread.ofPlatform()
            .name(name)
            .uncaughtExceptionHandler((_, failure) -> failed.accept(failure))
            .unstarted(this::loop);
  }

  void start() {
    thread.start();
  }

  @Override
  public void execute(Runnable work) {
    queue.add(work);
    wakeup.signal();
  }

  Thread thread() {
    return thread;
  }

  int waiting() {
    return queue.size();
  }

  private void loop() {
    while (true) {
      boolean last = closing;
      for (Runnable work = queue.poll(); work != null; work = queue.poll()) {
        work.run();
      }
      if (last) {
        return;
      }
      wakeup.await(() -> queue.isEmpty() && !closing, Long.MAX_VALUE);
    }
  }

  /** Returns when all submitted work is done. */
  void close() throws InterruptedException {
    closing = true;
    wakeup.signal();
    thread.join();
  }
}
