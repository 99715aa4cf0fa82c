package dev.ordinal.bench.faults;

import dev.ordinal.bench.faults.FaultedStore.Answer;
import dev.ordinal.bench.faults.FaultedStore.Client;
import dev.ordinal.bench.faults.FaultedStore.ClientSetup;
import dev.ordinal.bench.faults.FaultedStore.Write;
import dev.ordinal.bench.faults.Neighbour.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Many clients offer twice the rate that the store can sustain, in an open loop. */
final class Overload implements Neighbour.Load {
  private static final int CLIENTS = 60;
  private static final int PUTS = 80;
  private static final int FACTOR = 2;

  /** They are sent again and again, so that twice the rate costs the clients little. */
  private static final int TRANSACTIONS = 2_500;

  private static final int IN_FLIGHT_AT_PEAK = 128;
  private static final int WINDOWS_MAX = 8;
  private static final int WINDOWS_IN_DURATION = 4;

  /** A store whose rate grows by more from one window to the next is still warming up. */
  private static final double GROWTH = 1.05;

  private final Crowd crowd;
  private final List<Write> writes = new ArrayList<>();
  private double peak;

  Overload(Crowd crowd) {
    this.crowd = crowd;
  }

  @Override
  public void prepare() throws InterruptedException {
    List<Client> clients = new ArrayList<>();
    while (clients.size() < crowd.size(CLIENTS)) {
      clients.add(crowd.connect(ClientSetup.TIMEOUT));
    }
    for (int i = 0; i < crowd.size(TRANSACTIONS); i++) {
      writes.add(clients.get(i % clients.size()).put(crowd.rows("overload/", i, PUTS)));
    }
    writes.subList(0, clients.size()).forEach(crowd::commit); // Opens the connections in turn.
    findPeak();
    crowd.require(peak > 0, "commit a transaction");
  }

  private void findPeak() throws InterruptedException {
    Duration window = crowd.duration().dividedBy(WINDOWS_IN_DURATION);
    Tally tally = new Tally(IN_FLIGHT_AT_PEAK);
    boolean grows = true;
    for (int i = 0; i < WINDOWS_IN_DURATION || (grows && i < WINDOWS_MAX); i++) {
      long began = System.nanoTime();
      int before = tally.count(Answer.COMMITTED);
      while (System.nanoTime() - began < window.toNanos()) {
        sendNext(tally);
      }
      double rate = (tally.count(Answer.COMMITTED) - before) / Crowd.secondsSince(began);
      grows = rate >= GROWTH * peak;
      peak = Math.max(peak, rate);
    }
    tally.drain();
  }

  @Override
  public Work run() throws InterruptedException {
    Tally tally = Tally.unlimited();
    long began = System.nanoTime();
    while (System.nanoTime() - began < crowd.duration().toNanos()) {
      if (tally.sent() <= FACTOR * peak * Crowd.secondsSince(began)) {
        sendNext(tally);
      } else {
        TimeUnit.MILLISECONDS.sleep(2);
      }
    }
    double seconds = Crowd.secondsSince(began);
    double acknowledged = tally.count(Answer.COMMITTED) / seconds;
    tally.drain();
    return Work.of(
        "%.0f %% of the peak of %,.0f a second, with %,.0f offered; %s",
        100 * acknowledged / peak, peak, tally.sent() / seconds, tally.failures());
  }

  private void sendNext(Tally tally) throws InterruptedException {
    tally.send(writes.get(tally.sent() % writes.size()));
  }
}
