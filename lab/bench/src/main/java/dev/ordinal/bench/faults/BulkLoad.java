package dev.ordinal.bench.faults;

import dev.ordinal.bench.faults.FaultedStore.Answer;
import dev.ordinal.bench.faults.FaultedStore.Client;
import dev.ordinal.bench.faults.FaultedStore.Write;
import dev.ordinal.bench.faults.Neighbour.Work;
import java.util.ArrayList;
import java.util.List;

/** One client sends hundreds of large transactions at once. */
final class BulkLoad implements Neighbour.Load {
  private static final int TRANSACTIONS = 400;
  private static final int PUTS = 1_000;

  private final Crowd crowd;
  private final List<Write> writes = new ArrayList<>();
  private double secondsAlone;

  BulkLoad(Crowd crowd) {
    this.crowd = crowd;
  }

  @Override
  public void prepare() {
    Client client = crowd.connect(Crowd.PATIENCE);
    secondsAlone = crowd.secondsAlone(client.put(crowd.rows("alone/", 0, PUTS)));
    for (int i = 0; i < crowd.size(TRANSACTIONS); i++) {
      writes.add(client.put(crowd.rows("bulk/", i, PUTS)));
    }
  }

  @Override
  public Work run() throws InterruptedException {
    Tally tally = Tally.unlimited();
    long began = System.nanoTime();
    for (Write write : writes) {
      tally.send(write);
    }
    tally.drain();
    return Work.of(
            "%,d of %,d transactions in %.1f s; %s",
            tally.count(Answer.COMMITTED),
            tally.sent(),
            Crowd.secondsSince(began),
            tally.failures())
        .withTransaction(secondsAlone);
  }
}
