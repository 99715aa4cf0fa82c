package dev.ordinal.bench.load;

import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.client.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/** The clients of one workload on one system, except schedulers, and their load. */
public final class LoadClients implements AutoCloseable {
  private static final int STEADY_PER_SECOND = 300;
  private static final Key COUNTER = Key.of("bench-counter");
  private static final Key HOT_KEY = RandomRows.key(0);

  private final RunningSystem system;
  private final BenchRow workload;
  private final RandomRows rows;
  private final List<Driver> drivers = new ArrayList<>();
  private final RowLoad load;

  private LoadClients(RunningSystem system, BenchRow workload, RandomRows rows, Tuning tuning) {
    this.system = system;
    this.workload = workload;
    this.rows = rows;
    try {
      this.load = started(tuning);
    } catch (RuntimeException | Error failed) {
      drivers.forEach(Driver::close);
      throw failed;
    }
  }

  /** Connects the clients and starts the load, which is spread evenly over the connections. */
  public static LoadClients start(
      RunningSystem system, BenchRow workload, RandomRows rows, Tuning tuning) {
    return new LoadClients(system, workload, rows, tuning);
  }

  public RowLoad load() {
    return load;
  }

  private RowLoad started(Tuning tuning) {
    int connections = tuning.connections();
    List<Driver> clients =
        IntStream.range(0, connections).mapToObj(_ -> connect(workload)).toList();
    if (workload.isSteady()) {
      return FixedRate.start(STEADY_PER_SECOND, lane(clients.getFirst(), 0, 1));
    }
    if (workload == BenchRow.SUBSCRIBERS) {
      return Publisher.start(connect(BenchRow.PUT), clients, rows);
    }
    if (workload == BenchRow.DELIVERIES) {
      return new Deliveries(connect(BenchRow.PUT), clients, rows);
    }
    if (workload == BenchRow.COUNTER) {
      clients.forEach(client -> client.createCounter(COUNTER).join());
    }
    int count = workload.clients() * workload.inFlight();
    List<Lanes.Lane> lanes =
        IntStream.range(0, count)
            .mapToObj(lane -> lane(clients.get(lane % connections), lane, count))
            .toList();
    return workload == BenchRow.PAGES
        ? PagesUnderWrites.start(lanes, connect(BenchRow.PUT), rows)
        : Lanes.start(lanes);
  }

  private Driver connect(BenchRow purpose) {
    Driver driver = system.connect(purpose);
    drivers.add(driver);
    return driver;
  }

  private Lanes.Lane lane(Driver driver, int lane, int lanes) {
    return switch (workload) {
      case STEADY,
          STEADY_COLD,
          STEADY_EARLY,
          PUT,
          PUT_UNARY,
          PUT_ONE,
          PUT_100K,
          PUT_4K,
          PUT_1M,
          PUT_10M ->
          () -> driver.put(rows.key(), rows.value());
      case READ -> () -> driver.read(rows.key());
      case HOT_KEY -> () -> driver.update(HOT_KEY, rows.value());
      case HOT_KEY_PLAIN -> () -> driver.updatePlainly(HOT_KEY, rows.value());
      case COUNTER -> () -> driver.increment(COUNTER);
      case TXN -> OwnRows.few(driver, rows, lane, lanes);
      case TXN_100K, TXN_1M -> OwnRows.scattered(driver, rows, lane, lanes);
      case PAGES -> () -> PagesUnderWrites.read(driver, rows);
      case CREATE_DELETE -> new ShortLivedRows(driver, rows);
      case SUBSCRIBERS,
          DELIVERIES,
          PLACEMENTS_1,
          PLACEMENTS,
          PLACEMENTS_16,
          READ_SETS_1,
          READ_SETS,
          READ_SETS_16,
          POOLS_1,
          POOLS,
          POOLS_16,
          PLACEMENTS_64,
          POOLS_64,
          PLACEMENTS_256,
          POOLS_256,
          SINGLE_1,
          SINGLE_16,
          SINGLE_256,
          PLACER_1,
          PLACER_16,
          PLACER_256,
          PLACER_BATCHES,
          LONG_LIVED ->
          throw new IllegalArgumentException(workload + " have no lanes");
    };
  }

  /** Ends the load, and the clients. They close together, since each waits for its system. */
  @Override
  public void close() {
    load.stop();
    try (ExecutorService closing = Executors.newVirtualThreadPerTaskExecutor()) {
      drivers.forEach(driver -> closing.execute(driver::close));
    }
  }
}
