package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.log.LogStore;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads decided entries for members that are behind, on a thread of its own. */
final class DecidedReader {
  private static final Logger LOGGER = LoggerFactory.getLogger(DecidedReader.class);

  /** A longer queue means that requests are retried faster than the disk serves them. */
  private static final int WAITING_MAX = 64;

  private final LogStore log;
  private final PeerTransport transport;
  private final long bytesMax;
  private final Worker worker;

  DecidedReader(LogStore log, PeerTransport transport, long bytesMax, Consumer<Throwable> failed) {
    this.log = log;
    this.transport = transport;
    this.bytesMax = bytesMax;
    this.worker = new Worker("consensus-reader", failed);
  }

  void start() {
    worker.start();
  }

  /** Drops the request if the queue is full; the peer retries. */
  void submit(Action.SendDecided request) {
    if (worker.waiting() < WAITING_MAX) {
      worker.execute(() -> read(request));
    }
  }

  private void read(Action.SendDecided request) {
    long base = log.base().slot();
    if (request.from() <= base) {
      LOGGER
          .atDebug()
          .addKeyValue("member", request.to())
          .addKeyValue("from", request.from())
          .addKeyValue("base", base)
          .log("a member requested slots that are already compacted");
      return;
    }
    List<LoggedEntry> entries = log.read(request.from(), request.through(), bytesMax);
    if (!entries.isEmpty()) {
      transport.send(request.to(), new Message.CatchUp(entries, request.through()));
    }
  }

  void close() throws InterruptedException {
    worker.close();
  }
}
