package dev.ordinal.manager.remote;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.manager.program.UnknownEffectException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/** Stops a running verb when a signal such as Ctrl-C ends the process, and warns of its effect. */
final class InterruptHook implements AutoCloseable {
  /** A blocked connection or terminal must not keep the process alive. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(5);

  private final Thread hook;

  /**
   * Installs the hook.
   *
   * @param stop keeps the verb from beginning another commit
   */
  InterruptHook(String verb, PrintWriter err, Runnable stop) {
    Runnable stopAndWarn =
        () -> {
          stop.run();
          if (CommandCall.mayWrite(verb)) {
            err.println(verb + ": interrupted; " + UnknownEffectException.ADVICE);
            err.flush();
          }
        };
    hook =
        new Thread(() ->
            Uninterruptibles.joinUninterruptibly(Thread.ofPlatform().start(stopAndWarn), WAIT_MAX));
    Runtime.getRuntime().addShutdownHook(hook);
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
