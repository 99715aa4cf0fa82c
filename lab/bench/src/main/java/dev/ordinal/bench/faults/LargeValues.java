package dev.ordinal.bench.faults;

import dev.ordinal.bench.faults.FaultedStore.Answer;
import dev.ordinal.bench.faults.FaultedStore.ClientSetup;
import dev.ordinal.bench.faults.FaultedStore.Write;
import dev.ordinal.bench.faults.Neighbour.Work;
import dev.ordinal.client.Value;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Each of several clients puts values of the largest size, one after the other. */
final class LargeValues implements Neighbour.Load {
  private static final int CLIENTS = 20;

  private final Crowd crowd;

  /** Each client's put is here while it is not in flight. */
  private final BlockingQueue<Write> idle = new LinkedBlockingQueue<>();

  private double secondsAlone;

  LargeValues(Crowd crowd) {
    this.crowd = crowd;
  }

  @Override
  public void prepare() {
    for (int i = 0; i < crowd.size(CLIENTS); i++) {
      byte[] value = crowd.incompressible(Value.BYTES_MAX);
      idle.add(crowd.connect(ClientSetup.TIMEOUT).put(Map.of("value/" + i, value)));
    }
    idle.forEach(crowd::commit); // Opens the connections in turn.
    secondsAlone = crowd.secondsAlone(idle.element());
  }

  @Override
  public Work run() throws InterruptedException {
    Tally tally = Tally.unlimited();
    long began = System.nanoTime();
    while (System.nanoTime() - began < crowd.duration().toNanos()) {
      Write put = idle.take();
      tally.send(() -> put.send().whenComplete((_, _) -> idle.add(put)));
    }
    tally.drain();
    return Work.of(
            "%.1f values a second; %s",
            tally.count(Answer.COMMITTED) / Crowd.secondsSince(began), tally.failures())
        .withTransaction(secondsAlone);
  }
}
