package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.log.LogStore;
import java.util.function.Consumer;

/**
 * Writes groups in order on the thread {@code consensus-log}, and reports them durable. The
 * consensus thread never writes, however fast the disk has been: any sync can hang, and the replica
 * must then still be able to say so. All methods are called on the consensus thread.
 */
final class LogWriter {
  private final LogStore log;
  private final Inbox inbox;
  private final Worker worker;

  LogWriter(LogStore log, Inbox inbox, Consumer<Throwable> failed) {
    this.log = log;
    this.inbox = inbox;
    this.worker = new Worker("consensus-log", failed);
  }

  void start() {
    worker.start();
  }

  void submit(Action.Persist persist) {
    worker.execute(() -> {
      log.write(persist.writeGroup(), persist.changes());
      inbox.persisted(persist.writeGroup());
    });
  }

  /** Queues a {@link LogStore#syncMetadata}, unless work waits. To be called once a second. */
  void syncMetadata() {
    if (worker.waiting() == 0) {
      worker.execute(log::syncMetadata);
    }
  }

  void close() throws InterruptedException {
    worker.close();
  }
}
