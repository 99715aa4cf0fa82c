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
 * Ends a program that serves others when one of its threads meets an {@link Error}, so that it is
 * started again: whoever needs that thread would wait for ever.
 *
 * <p>A library that owns the thread catches the error and logs it, so this is where all of them
 * come by. Of those, only an exhausted or broken JVM counts: a library may do without a class.
 */
public final class FatalErrors {
  private static final Logger LOG = LoggerFactory.getLogger(FatalErrors.class);
  private static final String LOGBACK = "ch.qos.logback.";

  private final ToIntFunction<Error> exitCode;

  private FatalErrors(ToIntFunction<Error> exitCode) {
    this.exitCode = exitCode;
  }

  /** From now on, for all threads. No shutdown hook runs: it might need what has failed. */
  public static void endTheProcess(ToIntFunction<Error> exitCode) {
    FatalErrors errors = new FatalErrors(exitCode);
    Thread.setDefaultUncaughtExceptionHandler(errors::uncaught);
    LogManager.getLogManager().getLogger("").addHandler(errors.new OfTheJdk());
    if (LoggerFactory.getILoggerFactory().getClass().getName().startsWith(LOGBACK)) {
      OfLogback.listen(errors);
    }
  }

  /** The same, with the code of a fault of the program, or that of an exhausted memory. */
  public static void endTheProcess() {
    endTheProcess(Complaint::exitCode);
  }

  private void uncaught(Thread thread, Throwable failure) {
    try {
      LOG.atError().setCause(failure).log("the thread {} ended", thread.getName());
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

  /** Nothing else here knows Logback: a program may log with another library, or not at all. */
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
