package dev.ordinal.client.internal.feed;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.internal.loop.SerialExecutor;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports, again and again, that no replica serves a stream. Confined to the stream's thread. */
final class Outage {
  private static final Logger LOG = LoggerFactory.getLogger(Outage.class);

  private final SerialExecutor thread;
  private final Duration period;
  private final Consumer<OrdinalException> report;
  private @Nullable OrdinalException lastFailure;
  private @Nullable Future<?> next;
  private long reports;

  /** The first report comes {@code period} after the first failure. */
  Outage(SerialExecutor thread, Duration period, Consumer<OrdinalException> report) {
    this.thread = thread;
    this.period = period;
    this.report = report;
  }

  void failed(OrdinalException cause) {
    lastFailure = cause;
    if (next == null) {
      next = thread.schedule(period, this::report);
    }
  }

  void end() {
    if (next != null) {
      next.cancel(false);
      next = null;
      lastFailure = null;
      reports = 0;
    }
  }

  private void report() {
    OrdinalException cause = lastFailure;
    if (cause == null) {
      return;
    }
    next = thread.schedule(period, this::report);
    String text =
        "no replica has served the subscription for %d s, and it keeps trying: %s"
            .formatted(++reports * period.toMillis() / 1_000, cause.getMessage());
    if (reports == 1) {
      LOG.atWarn().log(text);
    }
    report.accept(new OrdinalException(OrdinalException.Kind.TIMED_OUT, text));
  }
}
