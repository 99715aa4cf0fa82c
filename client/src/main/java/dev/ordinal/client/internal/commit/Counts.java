package dev.ordinal.client.internal.commit;

import dev.ordinal.client.ClientFigures;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** The counters behind {@link ClientFigures}; written on the loop, read from any thread. */
final class Counts {
  private final LongAdder transactions = new LongAdder();
  private final LongAdder frames = new LongAdder();
  private final LongAdder repeats = new LongAdder();
  private final LongAdder connections = new LongAdder();

  /** Counts {@code batch}, which is sent in {@code calls} frames or unary calls. */
  void sent(List<PendingCommit> batch, int calls) {
    frames.add(calls);
    transactions.add(batch.size());
    for (PendingCommit commit : batch) {
      if (commit.copiesSent() > 0) {
        repeats.increment();
      }
    }
  }

  void connected() {
    connections.increment();
  }

  ClientFigures figures() {
    return new ClientFigures(transactions.sum(), frames.sum(), repeats.sum(), connections.sum());
  }
}
