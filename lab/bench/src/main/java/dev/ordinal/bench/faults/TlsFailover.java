package dev.ordinal.bench.faults;

import dev.ordinal.bench.faults.FaultedStore.Answer;
import dev.ordinal.bench.faults.FaultedStore.Client;
import dev.ordinal.bench.faults.FaultedStore.ClientSetup;
import dev.ordinal.bench.faults.FaultedStore.Write;
import dev.ordinal.bench.faults.Neighbour.Work;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Many clients with TLS hold a lease each. The leader is killed, and all of them then commit. */
final class TlsFailover implements Neighbour.Load {
  private static final int CLIENTS = 1_000;
  private static final int CONNECTING_MAX = 16;
  private static final Duration TTL = Duration.ofSeconds(30);
  private static final long RETRY_MILLIS = 250;

  private final Crowd crowd;
  private final List<Write> puts = new ArrayList<>();
  private final AtomicInteger lostLeases = new AtomicInteger();
  private int leader;

  TlsFailover(Crowd crowd) {
    this.crowd = crowd;
  }

  @Override
  public void prepare() throws IOException, InterruptedException {
    Tally tally = new Tally(CONNECTING_MAX);
    for (int i = 0; i < crowd.size(CLIENTS); i++) {
      Client client = crowd.connect(ClientSetup.TIMEOUT);
      Write put = client.put(crowd.rows("agent/", i, 1));
      puts.add(put);
      tally.send(() -> join(client, put));
    }
    tally.drain();
    crowd.require(tally.hasAllCommitted(), "serve all clients");
    leader = crowd.store().awaitLeader();
  }

  private CompletableFuture<Answer> join(Client client, Write put) {
    long until = System.nanoTime() + Crowd.PATIENCE.toNanos();
    Write grant =
        () ->
            client
                .holdLease(TTL, lostLeases::incrementAndGet)
                .handle((_, failure) -> failure == null ? Answer.COMMITTED : Answer.UNKNOWN);
    return insist(grant, until)
        .thenCompose(answer ->
            answer == Answer.COMMITTED
                ? insist(put, until)
                : CompletableFuture.completedFuture(answer));
  }

  @Override
  public Work run() throws InterruptedException {
    crowd.store().replica(leader).kill();
    long began = System.nanoTime();
    Tally tally = Tally.unlimited();
    for (Write put : puts) {
      tally.send(() -> insist(put, began + Crowd.PATIENCE.toNanos()));
    }
    tally.drain();
    double seconds = Crowd.secondsSince(began);
    // The renewals come later, and may need connections of their own.
    TimeUnit.NANOSECONDS.sleep(began + crowd.duration().toNanos() - System.nanoTime());
    return Work.of(
        "%,d of %,d clients committed within %.1f s; %,d lost their lease",
        tally.count(Answer.COMMITTED), tally.sent(), seconds, lostLeases.get());
  }

  private static CompletableFuture<Answer> insist(Write put, long until) {
    Executor later = CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS);
    return put.send()
        .thenCompose(answer ->
            answer == Answer.COMMITTED || System.nanoTime() - until > 0
                ? CompletableFuture.completedFuture(answer)
                : CompletableFuture.completedFuture(put)
                    .thenComposeAsync(again -> insist(again, until), later));
  }
}
