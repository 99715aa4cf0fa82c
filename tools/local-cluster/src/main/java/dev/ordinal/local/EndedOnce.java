package dev.ordinal.local;

/**
 * Ends what would outlive this process: when it is closed, or when the process is told to end,
 * whichever comes first.
 */
public final class EndedOnce implements AutoCloseable {
  private final Runnable end;
  private final Thread atExit = Thread.ofPlatform().name("at-exit").unstarted(this::end);
  private boolean ended;

  private EndedOnce(Runnable end) {
    this.end = end;
  }

  /** {@code end} runs once, sooner or later. */
  public static EndedOnce by(Runnable end) {
    EndedOnce guard = new EndedOnce(end);
    Runtime.getRuntime().addShutdownHook(guard.atExit);
    return guard;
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
      // It runs already, and finds nothing to do.
    }
  }
}
