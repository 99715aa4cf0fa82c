package dev.ordinal.local;

/** Runs a cleanup exactly once: on close or in a shutdown hook, whichever comes first. */
public final class EndedOnce implements AutoCloseable {
  private Runnable end;
  private final Thread atExit = Thread.ofPlatform().name("at-exit").unstarted(this::end);
  private boolean ended;

  private EndedOnce(Runnable end) {
    this.end = end;
  }

  /** Registers the cleanup {@code end}. */
  public static EndedOnce by(Runnable end) {
    EndedOnce guard = new EndedOnce(end);
    Runtime.getRuntime().addShutdownHook(guard.atExit);
    return guard;
  }

  /** Runs {@code first} before the cleanup. A hook of its own would run at the same time. */
  public synchronized void precedeWith(Runnable first) {
    Runnable then = end;
    end =
        () -> {
          try {
            first.run();
          } finally {
            then.run();
          }
        };
  }

  private synchronized void end() {
    if (!ended) {
      ended = true;
      end.run();
    }
  }

  @Override
  public void close() {
    end();
    try {
      boolean _ = Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException exiting) {
      // The JVM is shutting down, and the hook will find nothing to do.
    }
  }
}
