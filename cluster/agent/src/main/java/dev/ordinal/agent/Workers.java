package dev.ordinal.agent;

import dev.ordinal.common.Host;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;

/** Runs each job on a virtual thread of its own, until all are ended together. */
final class Workers implements Executor {

  private static final ThreadFactory VIRTUAL = Thread.ofVirtual().factory();

  private final Host host;
  private final String name;
  private final Set<Host.Worker> running = new LinkedHashSet<>();
  private boolean isShutDown;

  Workers(Host host, String name) {
    this.host = host;
    this.name = name;
  }

  /** Work that ends when it is interrupted. */
  interface Job {
    void run() throws InterruptedException;
  }

  @Override
  public synchronized void execute(Runnable job) {
    if (isShutDown) {
      throw new RejectedExecutionException("the " + name + " has ended");
    }
    Host.Worker worker = host.start(name, VIRTUAL, job);
    running.add(worker);
    var _ = worker.ended().thenRun(() -> forget(worker));
  }

  private synchronized void forget(Host.Worker worker) {
    running.remove(worker);
  }

  /** Interrupts all jobs, and refuses further ones. */
  synchronized void shutdownNow() {
    isShutDown = true;
    running.forEach(Host.Worker::interrupt);
  }
}
