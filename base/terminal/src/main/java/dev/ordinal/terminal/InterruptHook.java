package dev.ordinal.terminal;

import dev.ordinal.common.Internal;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/** Stops a running verb when a signal such as Ctrl-C ends the process, and warns of its effect. */
@Internal
public final class InterruptHook implements AutoCloseable {
  public static final String ADVICE =
      "all or part of the command may have taken effect, so check before you repeat it";

  /** A blocked connection or terminal must not keep the process alive. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(5);

  private final Thread hook;

  /**
   * Installs the hook.
   *
   * @param stop keeps the verb from beginning another commit
   */
  public InterruptHook(String verb, boolean mayWrite, PrintWriter err, Runnable stop) {
    Runnable stopAndWarn =
        () -> {
          stop.run();
          if (mayWrite) {
            err.println(verb + ": interrupted; " + ADVICE);
            err.flush();
          }
        };
    hook = new Thread(() -> runWithTimeout(stopAndWarn));
    Runtime.getRuntime().addShutdownHook(hook);
  }

  private static void runWithTimeout(Runnable work) {
    try {
      boolean _ = Thread.ofPlatform().start(work).join(WAIT_MAX);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** After a signal it never returns, so that the stopped verb reports no error of its own. */
  @Override
  public void close() {
    try {
      boolean _ = Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      new Semaphore(0).acquireUninterruptibly();
    }
  }
}
