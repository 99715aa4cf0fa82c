package dev.ordinal.chaos.fault;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients that overload the store, or die. The transactions of the overload are always refused, so
 * that none of them is in the journal.
 */
final class ClientFaults {
  private static final int CLIENTS = 10;
  private static final int UNDER_WAY_MAX = 2_000;
  private static final int BIG_UNDER_WAY_MAX = 8;
  private static final int SUBSCRIBERS = 32;
  private static final int SCHEDULERS = 2;
  private static final Key KEY = Key.of("greedy");

  private ClientFaults() {}

  static List<Fault> all() {
    return List.of(
        Fault.greedy(
            "overload",
            "%d clients send transactions as fast as they can, each %,d at a time"
                .formatted(CLIENTS, UNDER_WAY_MAX),
            scene -> flood(scene, CLIENTS, UNDER_WAY_MAX, small())),
        Fault.greedy(
            "huge-requests",
            "a client sends transactions of 3 MiB, %d at a time".formatted(BIG_UNDER_WAY_MAX),
            scene -> flood(scene, 1, BIG_UNDER_WAY_MAX, big())),
        Fault.greedy(
            "slow-subscribers",
            "%d subscribers read one record and then stop reading".formatted(SUBSCRIBERS),
            ClientFaults::subscribeAndStall),
        new Fault(
            "kill-schedulers",
            "%d schedulers are killed while placing tasks".formatted(SCHEDULERS),
            true,
            ClientFaults::killSchedulers));
  }

  private static Transaction small() {
    return Transaction.blind()
        .withoutSession()
        .require(Guard.exists(KEY))
        .put(KEY, Value.of("small"))
        .build();
  }

  private static Transaction big() {
    Transaction.Builder transaction =
        Transaction.blind().withoutSession().require(Guard.exists(KEY));
    Value value = Value.of(new byte[Value.BYTES_MAX]);
    for (int i = 1; i < Transaction.BYTES_MAX / Value.BYTES_MAX; i++) {
      transaction.put(Key.of("greedy/" + i), value);
    }
    return transaction.build();
  }

  private static Harm flood(
      FaultScene scene, int clients, int underWayMax, Transaction transaction) {
    AtomicLong answered = new AtomicLong();
    List<OrdinalClient> flooding = new ArrayList<>();
    ExecutorService threads = Executors.newCachedThreadPool();
    for (int i = 0; i < clients; i++) {
      OrdinalClient client = OrdinalClient.connect(scene.cluster().addresses());
      flooding.add(client);
      threads.execute(() -> commitUntilInterrupted(client, transaction, underWayMax, answered));
    }
    return new Harm(
        "flooded the store, %,d transactions at a time".formatted(clients * underWayMax),
        () -> {
          long served = answered.get();
          threads.shutdownNow();
          threads.close();
          flooding.forEach(OrdinalClient::close);
          return served > clients * (long) underWayMax;
        });
  }

  private static void commitUntilInterrupted(
      OrdinalClient client, Transaction transaction, int underWayMax, AtomicLong answered) {
    Semaphore room = new Semaphore(underWayMax);
    try {
      while (true) {
        room.acquire();
        var _ =
            client
                .commitAsync(transaction)
                .thenRun(() -> {
                  answered.incrementAndGet();
                  room.release();
                });
      }
    } catch (InterruptedException mended) {
      Thread.currentThread().interrupt();
    }
  }

  /** Others must be able to continue, whatever the dead schedulers had reserved. */
  private static Harm killSchedulers(FaultScene scene) throws IOException {
    long told = scene.nativeLoad().killSchedulers(SCHEDULERS, scene.cluster().addresses());
    return new Harm(
        "killed %d schedulers after %d acknowledged commits".formatted(SCHEDULERS, told),
        () -> told > 0);
  }

  private static Harm subscribeAndStall(FaultScene scene) {
    OrdinalClient client = OrdinalClient.connect(scene.cluster().addresses());
    CountDownLatch mended = new CountDownLatch(1);
    AtomicLong stalled = new AtomicLong();
    List<Subscription> subscriptions = new ArrayList<>();
    for (int i = 0; i < SUBSCRIBERS; i++) {
      subscriptions.add(
          client.subscribe(
              OrderId.NONE,
              List.of(),
              _ -> {
                stalled.incrementAndGet();
                Uninterruptibles.awaitUninterruptibly(mended);
              }));
    }
    return new Harm(
        "stalled %d subscribers".formatted(SUBSCRIBERS),
        () -> {
          boolean bit = stalled.get() == SUBSCRIBERS;
          mended.countDown();
          subscriptions.forEach(Subscription::close);
          client.close();
          return bit;
        });
  }
}
