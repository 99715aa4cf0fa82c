package dev.ordinal.embedded;

import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Collects the warnings that clients log until it is closed. */
final class ClientWarnings extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private final Logger logger = (Logger) LoggerFactory.getLogger("dev.ordinal.client");
  private final List<String> lines = new CopyOnWriteArrayList<>();

  ClientWarnings() {
    start();
    logger.setLevel(Level.WARN);
    logger.addAppender(this);
  }

  @Override
  protected void append(ILoggingEvent event) {
    lines.add(event.getFormattedMessage());
  }

  List<String> lines(String part) {
    return lines.stream().filter(line -> line.contains(part)).toList();
  }

  void awaitLine(String part) {
    await().until(() -> !lines(part).isEmpty());
  }

  @Override
  public void close() {
    logger.detachAppender(this);
    logger.setLevel(null);
  }
}
