package dev.ordinal.agent.runtime;

import java.util.concurrent.locks.ReentrantLock;

/**
 * Excuses the engine for a stuck container if another one lives and ends normally. All stuck
 * containers share a trial, whose result holds for the time of a call.
 */
final class TrialExcuse implements Insistence.Excuse {
  private final DockerRuntime runtime;
  private final ReentrantLock lock = new ReentrantLock();
  private long staleNanos = System.nanoTime();
  private boolean hasPassed;

  TrialExcuse(DockerRuntime runtime) {
    this.runtime = runtime;
  }

  @Override
  public boolean holds() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      if (System.nanoTime() - staleNanos >= 0) {
        hasPassed = new DockerTrial(runtime).livesAndEnds();
        staleNanos = System.nanoTime() + runtime.engine().callMax().toNanos();
      }
      return hasPassed;
    } finally {
      lock.unlock();
    }
  }
}
