import dev.ordinal.bench.load.FixedRate;
import dev.ordinal.bench.load.Lanes;
import dev.ordinal.bench.system.OrdinalSystem;
import dev.ordinal.client.*;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.local.LocalCluster;
import module java.base;
import org.HdrHistogram.Histogram;

/** Measures the log and a task that fits, first alone and then beside calls that wait. */
record Waiting(OrdinalClient client, Placer placer, String address, AtomicLong numbers) {
  private static final int MACHINES = 1_523;
  private static final int FULL_MACHINES = 500;
  private static final int GPUS = 8;
  private static final int QUOTAS = 200;
  private static final int TASKS_PER_SECOND = 200;
  private static final int RUNNING_TASKS = 1_000;
  private static final int ARRIVAL_SECONDS_MAX = 300;
  private static final List<Key> NODES = List.of(Key.of("node/"));
  private static final Amounts MACHINE = Amounts.of("cpu", 64_000);
  private static final Amounts GPU = Amounts.of("gpu", 1_000);
  private static final Value ROW = Value.of(new byte[256]);
  private static final String LAYOUT = "%13s  %15s  %17s  %7s  %7s  %10s";

  /** Takes a folder, the number of waiting calls, and two times in seconds. */
  static void main(String[] arguments) throws InterruptedException {
    int calls = Integer.parseInt(arguments[1]);
    Duration window = Duration.ofSeconds(Long.parseLong(arguments[2]));
    try (LocalCluster cluster = Replicas.start(arguments[0]);
        OrdinalClient client = Replicas.connect(cluster);
        OrdinalClient other = Replicas.connect(cluster);
        Placer placer = client.placer(NODES);
        Placer patient = other.placer(NODES)) {
      IO.println("ordinal " + OrdinalSystem.versionOf(cluster));
      var run = new Waiting(client, placer, cluster.addresses().getFirst(), new AtomicLong());
      run.createPools();
      run.warmUp(Duration.ofSeconds(Long.parseLong(arguments[3])));
      IO.println(
          LAYOUT.formatted(
              "WAITING CALLS",
              "SLOTS WHEN IDLE",
              "COMMITS WHEN IDLE",
              "P50 MS",
              "P99 MS",
              "SLOWEST MS"));
      run.measure(0, window);
      var waiting = run.startWaiting(patient, calls);
      run.measure(calls, window);
      requireWaiting(waiting);
    }
  }

  /** All GPUs and quotas are taken, and so are the first machines. */
  private void createPools() {
    Replicas.create(
        client,
        MACHINES,
        (transaction, machine) -> {
          transaction.createPool(Key.of("node/" + machine), MACHINE);
          for (int gpu = 0; gpu < GPUS; gpu++) {
            fill(transaction, "gpu/" + machine + "/" + gpu, GPU);
          }
          if (machine < FULL_MACHINES) {
            take(transaction, "node/" + machine, MACHINE);
          }
        });
    Replicas.create(
        client, QUOTAS, (transaction, team) -> fill(transaction, "quota/" + team, MACHINE));
  }

  private static void fill(Transaction.Builder transaction, String pool, Amounts capacity) {
    take(transaction.createPool(Key.of(pool), capacity), pool, capacity);
  }

  private static void take(Transaction.Builder transaction, String pool, Amounts amounts) {
    transaction.allocate(Key.of("resident/" + pool), ROW, Demand.of(amounts, Key.of(pool)));
  }

  private static PlacementRequest task(String prefix, long number) {
    Amounts size = Amounts.of("cpu", 500 * (1 + number % 16));
    return PlacementRequest.of(Key.of(prefix + number), ROW, size).strategy(Strategy.pack("cpu"));
  }

  /** Places a task that fits, and ends an earlier one, so capacity keeps coming free. */
  private CompletableFuture<?> placeNext() {
    long number = numbers.getAndIncrement();
    Operation end = Operation.delete(Key.of("task/" + (number - RUNNING_TASKS)));
    return placer
        .place(task("task/", number).writing(end))
        .thenAccept(result -> {
          if (!result.isPlaced()) {
            throw new IllegalStateException(result.toString());
          }
        });
  }

  private void warmUp(Duration time) throws InterruptedException {
    Lanes lanes = Lanes.start(Collections.<Lanes.Lane>nCopies(4, this::placeNext));
    Thread.sleep(time);
    lanes.stop();
    requireNone(lanes.failures());
  }

  /** Returns when the leader lists them all. */
  private List<CompletableFuture<PlacementResult>> startWaiting(Placer patient, int count)
      throws InterruptedException {
    long began = System.nanoTime();
    PlacementWait wait = PlacementWait.upTo(Duration.ofDays(1));
    var calls = IntStream.range(0, count).mapToObj(n -> patient.place(blocked(n), wait)).toList();
    for (int look = 0; client.admin().waitingCalls(null, 1).total() < count; look++) {
      requireWaiting(calls);
      if (look == ARRIVAL_SECONDS_MAX) {
        throw new IllegalStateException("the leader still lists fewer than " + count + " calls");
      }
      Thread.sleep(1_000);
    }
    System.err.printf("all calls wait after %.0f s%n", (System.nanoTime() - began) / 1e9);
    return calls;
  }

  private static PlacementRequest blocked(int number) {
    PlacementRequest task = task("waiting/", number);
    int turn = number / 3;
    return switch (number % 3) {
      case 0 -> task.alsoOnMachine(MachineDemand.devices("gpu/{name}/", GPU));
      case 1 -> task.also(Demand.of(task.size(), Key.of("quota/" + turn % QUOTAS)));
      default -> task.on(Key.of("node/" + turn % FULL_MACHINES));
    };
  }

  private static void requireWaiting(List<CompletableFuture<PlacementResult>> calls) {
    for (CompletableFuture<PlacementResult> call : calls) {
      if (call.isDone()) {
        throw new IllegalStateException("a call has stopped waiting: " + call.join());
      }
    }
  }

  private void measure(int waiting, Duration window) throws InterruptedException {
    ReplicaStatus before = leader();
    Thread.sleep(window);
    ReplicaStatus after = leader();
    FixedRate load = FixedRate.start(TASKS_PER_SECOND, this::placeNext);
    Thread.sleep(window);
    Histogram nanos = load.take().latencies();
    load.stop();
    requireNone(load.failures());
    placeNext().join(); // The next idle window must not count the last of these tasks.
    IO.println(
        LAYOUT.formatted(
            "%,d".formatted(waiting),
            after.log().decidedSlot() - before.log().decidedSlot(),
            after.current().value() - before.current().value(),
            millis(nanos.getValueAtPercentile(50)),
            millis(nanos.getValueAtPercentile(99)),
            millis(nanos.getMaxValue())));
  }

  private ReplicaStatus leader() {
    return client.admin().status(client.admin().status(address).leaderAddress());
  }

  private static String millis(long nanos) {
    return "%.1f".formatted(nanos / 1e6);
  }

  private static void requireNone(Map<String, Long> failures) {
    if (!failures.isEmpty()) {
      throw new IllegalStateException("tasks that fit have failed: " + failures);
    }
  }
}
