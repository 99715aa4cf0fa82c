package dev.ordinal.chaos.load;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Clients that stay within the store's limits, but take all they can. Each kind of work returns
 * when its transactions are answered, and throws {@link IllegalStateException} if it needed one
 * that did not commit. Not thread-safe.
 */
public final class Neighbours implements AutoCloseable {
  /** The most keys that one transaction may delete. */
  public static final int DELETED_KEYS_MAX = 131_072;

  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final int BATCH = 1_000;
  private static final int PACED = 4;
  private static final int ALL_AT_ONCE = Integer.MAX_VALUE;
  private static final int VALUE_BYTES = 100;
  private static final int TASKS_PER_MACHINE = 27;
  private static final Amounts MACHINE = Amounts.parse("cpu=4096 memory=65536 disk=100000");
  private static final Amounts TASK = Amounts.parse("cpu=1 memory=4 disk=10");
  private static final int KEYS_PER_LEASE = 10;
  private static final int SMALL_PUTS = 80;
  private static final int SMALL_KEYS = 200_000;
  private static final int SMALL_IN_FLIGHT = 64;

  private final Receipts receipts = new Receipts();
  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Value> values = Stream.generate(() -> text(VALUE_BYTES)).limit(512).toList();
  private final List<String> addresses;
  private final OrdinalClient patient;

  /** Clients with the default timeouts. */
  private final List<OrdinalClient> crowd = new ArrayList<>();

  public Neighbours(List<String> addresses) {
    this.addresses = addresses;
    this.patient =
        OrdinalClient.builder(addresses).commitTimeout(PATIENCE).readTimeout(PATIENCE).build();
  }

  /** One client sends all these allocations at once, 1,000 in a transaction. */
  public void loadInBulk(int tasks) throws InterruptedException {
    int machines = Math.ceilDiv(tasks, TASKS_PER_MACHINE);
    inBatches(machines, PACED, (batch, i) -> batch.createPool(key("machine/", i), MACHINE));
    inBatches(
        tasks,
        ALL_AT_ONCE,
        (batch, i) ->
            batch.allocate(
                key("task/", i), Value.of("x"), Demand.of(TASK, key("machine/", i % machines))));
  }

  /** Puts the keys for {@link #deleteKeys}, with a few transactions in flight. */
  public void putKeys(int keys) throws InterruptedException {
    inBatches(keys, PACED, (batch, i) -> batch.put(key("doomed/", i), value()));
  }

  /** Deletes them in one transaction. */
  public void deleteKeys() throws InterruptedException {
    KeyRange doomed = KeyRange.prefix(receipts.key("doomed/"));
    commitAll(1, 1, _ -> receipts.commit(patient, Transaction.blind().deleteRange(doomed)));
    awaitEmpty(doomed);
  }

  /** Creates these leases at once, each with keys, and waits until all have expired. */
  public void abandonLeases(int leases, Duration ttl) throws InterruptedException {
    List<CompletableFuture<Outcome>> puts = new ArrayList<>();
    for (int i = 0; i < leases; i++) {
      String prefix = "leased/" + i + "/";
      Value value = value();
      puts.add(
          patient
              .leaseForAsync(ttl)
              .thenCompose(lease -> {
                Transaction.Builder keys = Transaction.blind();
                for (int key = 0; key < KEYS_PER_LEASE; key++) {
                  keys.put(key(prefix, key), value, Tenure.leased(lease));
                }
                return receipts.commit(patient, keys);
              }));
    }
    // On a slow machine, some leases end before they get their keys.
    inTurn(leases, ALL_AT_ONCE, puts::get);
    awaitEmpty(KeyRange.prefix(receipts.key("leased/")));
  }

  /** These clients put values of the largest size, {@code each} for every client. */
  public void putLargestValues(int clients, int each) throws InterruptedException {
    connect(clients);
    Value value = text(Value.BYTES_MAX);
    inTurn(
        clients * each,
        clients,
        i ->
            receipts.commit(
                crowd.get(i % clients),
                Transaction.blind().put(key("large/", i % clients), value)));
  }

  /** Returns how many transactions of 80 puts these clients can commit in a second. */
  public double sustainedRate(int clients, Duration time) throws InterruptedException {
    connect(clients);
    Semaphore slots = new Semaphore(SMALL_IN_FLIGHT);
    int before = receipts.count(Outcome.Committed.class);
    long began = System.nanoTime();
    while (secondsSince(began) < time.toSeconds()) {
      slots.acquire();
      var _ = commitSmall().whenComplete((_, _) -> slots.release());
    }
    slots.acquire(SMALL_IN_FLIGHT);
    return (receipts.count(Outcome.Committed.class) - before) / secondsSince(began);
  }

  /** These clients send such transactions at a fixed rate, without waiting for answers. */
  public void offer(int clients, double perSecond, Duration time) throws InterruptedException {
    connect(clients);
    List<CompletableFuture<Outcome>> sent = new ArrayList<>();
    long began = System.nanoTime();
    while (secondsSince(began) < time.toSeconds()) {
      if (sent.size() <= perSecond * secondsSince(began)) {
        sent.add(commitSmall());
      } else {
        TimeUnit.MILLISECONDS.sleep(2);
      }
    }
    inTurn(sent.size(), ALL_AT_ONCE, sent::get);
  }

  public Receipts receipts() {
    return receipts;
  }

  /** Counts the acknowledged transactions that the store does not have. */
  public int missing() {
    return receipts.missing(patient);
  }

  private CompletableFuture<Outcome> commitSmall() {
    Transaction.Builder puts = Transaction.blind();
    int first = random.nextInt(SMALL_KEYS);
    for (int i = 0; i < SMALL_PUTS; i++) {
      puts.put(key("small/", (first + i * (SMALL_KEYS / SMALL_PUTS)) % SMALL_KEYS), value());
    }
    return receipts.commit(crowd.get(receipts.sent() % crowd.size()), puts);
  }

  private void inBatches(int items, int inFlight, ObjIntConsumer<Transaction.Builder> item)
      throws InterruptedException {
    commitAll(
        Math.ceilDiv(items, BATCH),
        inFlight,
        number -> {
          Transaction.Builder batch = Transaction.blind();
          for (int i = number * BATCH; i < Math.min(items, (number + 1) * BATCH); i++) {
            item.accept(batch, i);
          }
          return receipts.commit(patient, batch);
        });
  }

  private static void commitAll(
      int count, int inFlight, IntFunction<CompletableFuture<Outcome>> commit)
      throws InterruptedException {
    for (CompletableFuture<Outcome> each : inTurn(count, inFlight, commit)) {
      if (!each.join().isCommitted()) {
        throw new IllegalStateException("a neighbour's transaction failed: " + each.join());
      }
    }
  }

  /** Returns the commits when all are complete. */
  private static List<CompletableFuture<Outcome>> inTurn(
      int count, int inFlight, IntFunction<CompletableFuture<Outcome>> commit)
      throws InterruptedException {
    Semaphore slots = new Semaphore(inFlight);
    List<CompletableFuture<Outcome>> commits = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      slots.acquire();
      commits.add(commit.apply(i).whenComplete((_, _) -> slots.release()));
    }
    slots.acquire(inFlight);
    return commits;
  }

  private void awaitEmpty(KeyRange range) {
    Awaitility.await("the neighbours' keys to go")
        .atMost(PATIENCE)
        .until(() -> patient.snapshot().scan(range, 1).findFirst().isEmpty());
  }

  private void connect(int clients) {
    while (crowd.size() < clients) {
      crowd.add(OrdinalClient.connect(addresses));
      // One at a time opens its connection and its session.
      var _ = receipts.commit(crowd.getLast(), Transaction.blind()).join();
    }
  }

  private Key key(String prefix, int number) {
    return receipts.key(prefix + number);
  }

  private Value value() {
    return values.get(random.nextInt(values.size()));
  }

  /** Letters, because the drivers' subscribers decode every value. */
  private Value text(int bytes) {
    byte[] letters = new byte[bytes];
    for (int i = 0; i < bytes; i++) {
      letters[i] = (byte) random.nextInt('a', 'z' + 1);
    }
    return Value.of(letters);
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  @Override
  public void close() {
    crowd.forEach(OrdinalClient::close);
    patient.close();
  }
}
