package dev.ordinal.terminal;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import java.util.function.ToIntFunction;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halts a server when one of its threads dies of an {@link Error}, so that its supervisor restarts
 * it. Otherwise, whatever needs that thread would wait forever.
 *
 * <p>Libraries catch and log errors on their own threads, so this class also watches the logs.
 * There, only a {@link VirtualMachineError} counts, because a library may survive a missing class.
 */
public final class FatalErrors {
  private static final Logger LOG = LoggerFactory.getLogger(FatalErrors.class);
  private static final String LOGBACK = "ch.qos.logback.";

  private final ToIntFunction<Error> exitCode;

  private FatalErrors(ToIntFunction<Error> exitCode) {
    this.exitCode = exitCode;
  }

  /** Installs the handlers for all threads. They skip shutdown hooks, which might hang. */
  public static void endTheProcess(ToIntFunction<Error> exitCode) {
    FatalErrors errors = new FatalErrors(exitCode);
    Thread.setDefaultUncaughtExceptionHandler(errors::uncaught);
    LogManager.getLogManager().getLogger("").addHandler(errors.new OfTheJdk());
    if (LoggerFactory.getILoggerFactory().getClass().getName().startsWith(LOGBACK)) {
      OfLogback.listen(errors);
    }
  }

  /** The same, with the exit code for a bug or for running out of memory. */
  public static void endTheProcess() {
    endTheProcess(Complaint::exitCode);
  }

  private void uncaught(Thread thread, Throwable failure) {
    try {
      if (LOG.isErrorEnabled()) {
        LOG.atError().setCause(failure).log("the thread {} ended", thread.getName());
      } else if (failure instanceof Error) {
        System.err.println("the thread " + thread.getName() + " ended");
        failure.printStackTrace(System.err);
      }
    } finally {
      if (failure instanceof Error error) {
        end(error);
      }
    }
  }

  private void logged(@Nullable Throwable failure) {
    for (Throwable each = failure; each != null; each = each.getCause()) {
      if (each instanceof VirtualMachineError error) {
        end(error);
      }
    }
  }

  private void end(Error error) {
    Runtime.getRuntime().halt(exitCode.applyAsInt(error));
  }

  /** The only class that needs Logback, so that a program can run without it. */
  private static final class OfLogback extends AppenderBase<ILoggingEvent> {
    private final FatalErrors errors;

    private OfLogback(FatalErrors errors) {
      this.errors = errors;
    }

    static void listen(FatalErrors errors) {
      LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
      OfLogback appender = new OfLogback(errors);
      appender.setContext(context);
      appender.start();
      context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
    }

    @Override
    protected void append(ILoggingEvent event) {
      if (event.getThrowableProxy() instanceof ThrowableProxy proxy) {
        errors.logged(proxy.getThrowable());
      }
    }
  }

  private final class OfTheJdk extends Handler {
    @Override
    public void publish(LogRecord event) {
      logged(event.getThrown());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
