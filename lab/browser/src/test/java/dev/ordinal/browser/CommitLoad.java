package dev.ordinal.browser;

import dev.ordinal.client.Key;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Commits as fast as the store allows. */
final class CommitLoad implements AutoCloseable {
  private static final int IN_FLIGHT = 256;
  private static final int KEYS = 10_000;

  private final OrdinalClient client;

  CommitLoad(List<String> store) {
    this.client = OrdinalClient.builder(store).mirrorDelay(Duration.ofMillis(250)).build();
  }

  /** Runs for this long, and returns the commits a second. */
  double rate(Duration time) throws InterruptedException {
    long first = client.snapshot().order().value();
    long start = System.nanoTime();
    Semaphore free = new Semaphore(IN_FLIGHT);
    for (long i = 0; System.nanoTime() - start < time.toNanos(); i++) {
      free.acquire();
      Transaction put = Transaction.blind().put(Key.of("load/" + i % KEYS), Value.of("x")).build();
      var _ = client.commitAsync(put).whenComplete((_, _) -> free.release());
    }
    free.acquire(IN_FLIGHT);
    return (client.snapshot().order().value() - first) * 1e9 / (System.nanoTime() - start);
  }

  /** A mirror for which the store examines each commit, as it does for that of a console. */
  Mirror followNothing() {
    return client.mirror(List.of(Key.of("nothing/")));
  }

  @Override
  public void close() {
    client.close();
  }
}
