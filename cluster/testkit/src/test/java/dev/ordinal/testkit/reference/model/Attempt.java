package dev.ordinal.testkit.reference.model;

/** A program that really runs on a machine. */
public final class Attempt {
  public final String task;
  public final Work work;
  public final String machine;
  final int number;
  final long startedAt;
  boolean isToldToStop;
  boolean isStoppedByUser;

  public Attempt(String task, Work work, int number, String machine, long startedAt) {
    this.task = task;
    this.work = work;
    this.number = number;
    this.machine = machine;
    this.startedAt = startedAt;
  }

  public boolean isToldToStop() {
    return isToldToStop;
  }

  public void stopByUser() {
    isStoppedByUser = true;
  }

  /** Returns for how long it has been over its time limit; negative if it is not. */
  long overLimit(long now) {
    return work.terms.limitSeconds() == 0
        ? -1
        : now - startedAt - work.terms.limitSeconds() * 1000L;
  }

  @Override
  public String toString() {
    return "task %d of %s on %s".formatted(number, work, machine);
  }
}
