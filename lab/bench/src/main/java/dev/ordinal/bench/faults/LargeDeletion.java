package dev.ordinal.bench.faults;

import dev.ordinal.bench.faults.FaultedStore.Answer;
import dev.ordinal.bench.faults.FaultedStore.Client;
import dev.ordinal.bench.faults.Neighbour.Work;

/** One transaction deletes as many keys as Ordinal allows. */
final class LargeDeletion implements Neighbour.Load {
  private static final String PREFIX = "deleted/";
  private static final int KEYS = 131_072;
  private static final int IN_FLIGHT = 4;

  private final Crowd crowd;
  private final Client client;
  private final int batches;

  LargeDeletion(Crowd crowd) {
    this.crowd = crowd;
    this.client = crowd.connect(Crowd.PATIENCE);
    this.batches = crowd.size(KEYS / FaultedStore.PUTS_MAX);
  }

  @Override
  public void prepare() throws InterruptedException {
    Tally tally = new Tally(IN_FLIGHT);
    for (int i = 0; i < batches; i++) {
      tally.send(client.put(crowd.rows(PREFIX, i, FaultedStore.PUTS_MAX)));
    }
    tally.drain();
    crowd.require(tally.hasAllCommitted(), "store the keys");
  }

  @Override
  public Work run() {
    long began = System.nanoTime();
    Answer answer = client.deleteAll(PREFIX).send().join();
    double seconds = Crowd.secondsSince(began);
    boolean isDone = answer == Answer.COMMITTED && client.findsNothing(PREFIX);
    return Work.of(
            "%,d keys %s", batches * FaultedStore.PUTS_MAX, isDone ? "deleted" : "NOT deleted")
        .withTransaction(seconds);
  }
}
