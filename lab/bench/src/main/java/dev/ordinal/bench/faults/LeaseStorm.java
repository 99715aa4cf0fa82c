package dev.ordinal.bench.faults;

import dev.ordinal.bench.faults.FaultedStore.Answer;
import dev.ordinal.bench.faults.FaultedStore.Client;
import dev.ordinal.bench.faults.Neighbour.Work;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** One client creates many leases with keys, which all expire in the same second. */
final class LeaseStorm implements Neighbour.Load {
  private static final String PREFIX = "leased/";
  private static final int LEASES = 10_000;
  private static final int KEYS = 10;
  private static final int IN_FLIGHT = 500;

  /** The shortest that etcd grants. */
  private static final long TTL_SECONDS_MIN = 2;

  private static final long POLL_MILLIS = 250;

  private final Crowd crowd;
  private final Client client;

  LeaseStorm(Crowd crowd) {
    this.crowd = crowd;
    this.client = crowd.connect(Crowd.PATIENCE);
  }

  @Override
  public void prepare() {
    crowd.require(client.findsNothing(PREFIX), "answer a read");
  }

  @Override
  public Work run() throws InterruptedException {
    Tally tally = new Tally(IN_FLIGHT);
    long began = System.nanoTime();
    long due = began + crowd.duration().toNanos();
    for (int i = 0; i < crowd.size(LEASES); i++) {
      Map<String, byte[]> rows = crowd.rows(PREFIX, i, KEYS);
      tally.send(() -> client.putLeased(rows, ttlUntil(due)));
    }
    tally.drain();
    double creation = Crowd.secondsSince(began);
    TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
    boolean areGone = client.findsNothing(PREFIX);
    while (!areGone && System.nanoTime() - due < Crowd.PATIENCE.toNanos()) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      areGone = client.findsNothing(PREFIX);
    }
    return Work.of(
        "%,d of %,d leases in %.1f s; their keys %s %.1f s after the deadline",
        tally.count(Answer.COMMITTED),
        tally.sent(),
        creation,
        areGone ? "gone" : "NOT gone",
        Crowd.secondsSince(due));
  }

  /** In whole seconds, as etcd needs it. */
  private static Duration ttlUntil(long due) {
    long seconds = Math.ceilDiv(due - System.nanoTime(), TimeUnit.SECONDS.toNanos(1));
    return Duration.ofSeconds(Math.max(TTL_SECONDS_MIN, seconds));
  }
}
