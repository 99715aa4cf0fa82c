package dev.ordinal.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.MachineDemand;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Pool;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.client.admin.WaitingCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;

/** A placer on an emptied store, and the words in which its tests speak. */
abstract class PlacerFixture {
  static final List<Key> NODES = List.of(Key.of("node/"));
  static final PlacementWait PATIENT = PlacementWait.upTo(Duration.ofHours(1));
  static final PlacementWait RESERVING = PATIENT.reserving(Key.of("reservation/"));
  static final Key QUOTA = Key.of("quota");
  static final Amounts WHOLE_GPU = Amounts.of("shares", 1000);
  static final MachineDemand GPU = MachineDemand.devices("gpu/{name}/", WHOLE_GPU);

  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final int KEYS_A_TRANSACTION = 1_000;

  private final EmbeddedStore store;
  private final List<AutoCloseable> opened = new ArrayList<>();
  final OrdinalClient client;
  final Placer placer;

  PlacerFixture(EmbeddedStore store) {
    this.store = store;
    this.client = connect();
    this.placer = client.placer(NODES);
  }

  /** Holders go before their pools. Tests use no other prefixes. */
  @AfterEach
  void empty() throws Exception {
    for (AutoCloseable each : opened.subList(1, opened.size()).reversed()) {
      each.close();
    }
    placer.close();
    await().until(() -> waiting().total() == 0 && keys("reservation/").isEmpty());
    for (String prefix : List.of("run/", "task/", "job/", "gpu/", "node/", "quota")) {
      List<Key> keys = keys(prefix);
      commitEach(keys.size(), (transaction, i) -> transaction.delete(keys.get(i)));
    }
    client.close();
  }

  final OrdinalClient connect() {
    return open(
        OrdinalClient.builder(store.addresses())
            .commitTimeout(TIMEOUT)
            .readTimeout(TIMEOUT)
            .build());
  }

  /** The placer of another client. */
  final Placer competitor() {
    return connect().placer(NODES);
  }

  final <T extends AutoCloseable> T open(T resource) {
    opened.add(resource);
    return resource;
  }

  static Key node(int number) {
    return Key.of("node/" + number);
  }

  static Amounts cpu(int cpus) {
    return Amounts.of("cpu", cpus);
  }

  static PlacementRequest task(String name, int cpus) {
    return PlacementRequest.of(Key.of("task/" + name), Value.of("spec"), cpu(cpus));
  }

  static List<PlacementRequest> tasks(int count, IntFunction<PlacementRequest> tasks) {
    return IntStream.range(0, count).mapToObj(tasks).toList();
  }

  final void createMachines(int count, int cpus) {
    commitEach(count, (transaction, i) -> transaction.createPool(node(i), cpu(cpus)));
  }

  final void createGpus(int machines, int each) {
    commitEach(
        machines * each,
        (transaction, i) ->
            transaction.createPool(Key.of("gpu/" + i / each + "/" + i % each), WHOLE_GPU));
  }

  final void createQuota(int cpus) {
    commit(Transaction.blind().createPool(QUOTA, cpu(cpus)));
  }

  static PlacementRequest charged(PlacementRequest task) {
    return task.also(Demand.of(task.size(), QUOTA));
  }

  final List<CompletableFuture<PlacementResult>> submit(
      int count, PlacementWait wait, IntFunction<PlacementRequest> tasks) {
    return tasks(count, tasks).stream().map(task -> placer.place(task, wait)).toList();
  }

  final List<PlacementResult> results(int count, IntFunction<PlacementRequest> tasks) {
    return submit(count, PlacementWait.NONE, tasks).stream().map(CompletableFuture::join).toList();
  }

  /** Places tasks that must fit now. */
  final void placeAll(int count, IntFunction<PlacementRequest> tasks) {
    assertThat(results(count, tasks)).allMatch(PlacementResult::isPlaced);
  }

  /** Places a task that must fit now, and returns its machine. */
  final Key place(PlacementRequest task) {
    PlacementResult result = placer.place(task).join();
    assertThat(result).matches(PlacementResult::isPlaced);
    return result.machine().orElseThrow();
  }

  final void end(String task) {
    commit(Transaction.blind().delete(Key.of("task/" + task)));
  }

  final WaitingCalls waiting() {
    return client.admin().waitingCalls(null, 100);
  }

  final void awaitWaiting(int calls) {
    await().until(() -> waiting().total() == calls);
  }

  final void awaitPools(Predicate<Collection<Pool>> wanted) {
    try (PoolWatch watch = client.watchPools(NODES, Duration.ofMillis(10))) {
      PoolWatch.View view = watch.awaitCurrent().join();
      while (!wanted.test(view.pools().values())) {
        view = watch.awaitOrder(OrderId.of(view.order().value() + 1)).join();
      }
    }
  }

  final void awaitReservation(String task) {
    await().until(() -> client.snapshot().get(Key.of("reservation/task/" + task)).isPresent());
  }

  /** How many transactions the leader has judged, whatever their outcomes. */
  final long transactions() {
    ReplicaStatus.Figures figures =
        client.admin().status(store.addresses().get(store.awaitLeader() - 1)).figures();
    return figures.committed() + figures.refused() + figures.refusedAtDoor();
  }

  final Row row(String key) {
    return client.snapshot().get(Key.of(key)).orElseThrow();
  }

  final Pool pool(Key key) {
    return client.snapshot().get(key).orElseThrow().pool();
  }

  final List<Key> keys(String prefix) {
    return client.snapshot().scan(KeyRange.prefix(prefix)).map(Row::key).toList();
  }

  final void commit(Transaction.Builder transaction) {
    var _ = client.commit(transaction.build()).orThrow();
  }

  final void commitEach(int count, ObjIntConsumer<Transaction.Builder> write) {
    for (int first = 0; first < count; first += KEYS_A_TRANSACTION) {
      Transaction.Builder transaction = Transaction.blind();
      for (int i = first; i < Math.min(count, first + KEYS_A_TRANSACTION); i++) {
        write.accept(transaction, i);
      }
      commit(transaction);
    }
  }
}
