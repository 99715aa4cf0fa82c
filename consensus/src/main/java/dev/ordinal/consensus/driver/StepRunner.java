package dev.ordinal.consensus.driver;

/** Runs the steps of a driver, one at a time, whenever there is work. */
interface StepRunner {
  /** One step of a driver. Always called on the same thread. */
  interface Step {
    /** Handles the waiting events; returns false if there are none. */
    boolean take();

    /** Whether no event is waiting. A timer may still be due. */
    boolean isIdle();

    /** The time until the next timer is due. */
    long nanosUntilDue();

    /** Whether the driver is closed or has failed. No more steps run then. */
    boolean isOver();
  }

  void start();

  /** Signals that events may be waiting. Thread-safe. */
  void wake();

  /** Waits for the last step and its deferred work. {@link Step#isOver} must be true. */
  void close() throws InterruptedException;
}
