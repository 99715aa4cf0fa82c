package dev.ordinal.compatibility;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Lock;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Pool;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A program that uses the client as the manual shows it. It runs from its source, so with the
 * client of any release.
 */
final class Conversation {
  private static final Key COUNTER = Key.of("talk/counter");
  private static final Key NAME = Key.of("talk/name");

  private Conversation() {}

  public static void main(String[] addresses) throws Exception {
    Duration patience = Duration.ofMinutes(2);
    try (OrdinalClient client =
            OrdinalClient.builder(List.of(addresses))
                .commitTimeout(patience)
                .readTimeout(patience)
                .build();
        Mirror mirror = client.mirror(List.of(Key.of("talk/")))) {
      OrderId written = write(client);
      Mirror.View view = mirror.awaitOrder(written).get(1, TimeUnit.MINUTES);
      expect("the mirror's row", view.get(NAME).orElseThrow().value().text(), "Zoë");
      read(client, written);
      refuse(client, written);
      lock(client);
      allocate(client);
    }
  }

  private static OrderId write(OrdinalClient client) {
    Transaction first =
        Transaction.blind()
            .createCounter(COUNTER, new Counter(3, 0, 3))
            .put(NAME, Value.of("Zoë"))
            .label("who", "a released client")
            .build();
    client.commit(first).orThrow();
    client
        .transact(talk -> {
          talk.add(COUNTER, -2);
          return talk.get(NAME).orElseThrow();
        })
        .orThrow();
    return client.snapshot().order();
  }

  private static void read(OrdinalClient client, OrderId written) {
    Row counter = client.snapshot().get(COUNTER).orElseThrow();
    expect("the counter", counter.counter().value(), 1L);
    try (Stream<Row> rows =
        client.snapshot(Consistency.at(written)).scan(KeyRange.prefix("talk/"))) {
      expect("rows", rows.count(), 2L);
    }
  }

  private static void refuse(OrdinalClient client, OrderId written) {
    Outcome outcome = client.commit(Transaction.blind().add(COUNTER, -2).build());
    expect("an addition below the bound is committed", outcome.isCommitted(), false);
    expect("the store's order ID", client.snapshot().order().isBefore(written), false);
  }

  private static void lock(OrdinalClient client) throws InterruptedException {
    try (Lease lease = client.lease(Duration.ofSeconds(30));
        Lock lock = client.lock(Key.of("talk/lock"), lease)) {
      expect("the lock's key is there", client.snapshot().get(lock.key()).isPresent(), true);
      Transaction guarded =
          Transaction.blind().require(lease.guard()).put(NAME, Value.of("locked")).build();
      client.commit(guarded).orThrow();
    }
    expect("the lock is free", client.snapshot().get(Key.of("talk/lock")).isPresent(), false);
  }

  /** The test has created the pool, with labels if the store knows them. */
  private static void allocate(OrdinalClient client) throws Exception {
    Key node = Key.of("machine/n1");
    try (PoolWatch watch = client.watchPools(List.of(Key.of("machine/")))) {
      Demand demand = Demand.of(Amounts.of("cpu", 3), node);
      Transaction drain =
          Transaction.blind()
              .allocate(Key.of("task"), Value.of(""), demand)
              .closePool(node)
              .build();
      OrderId order = client.commit(drain).orThrow().order();
      Pool pool = client.snapshot().get(node).orElseThrow().pool();
      expect("the free CPUs", pool.free("cpu"), 5L);
      expect("the pool is closed", pool.isClosed(), true);
      PoolWatch.View view = watch.awaitOrder(order).get(1, TimeUnit.MINUTES);
      expect("the watched pools", List.copyOf(view.pools().values()), List.of(pool));
    }
  }

  private static void expect(String what, Object is, Object expected) {
    if (!is.equals(expected)) {
      throw new IllegalStateException("%s: %s, expected %s".formatted(what, is, expected));
    }
  }
}
