package dev.ordinal.bench.load;

import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The clients of one workload on one system, and the load that they are. */
public final class LoadClients implements AutoCloseable {
  private static final Key COUNTER = Key.of("bench-counter");
  private static final int CREATED_BYTES_MAX = 1 << 19;
  private static final int CREATED_ROWS_MAX = 100;
  private static final int CREATING = 32;

  private final List<Driver> drivers = new ArrayList<>();
  private final RowLoad load;

  private LoadClients(RunningSystem system, BenchRow workload, RandomRows rows)
      throws InterruptedException {
    if (workload == BenchRow.PLACEMENTS) {
      this.load = Schedulers.start(system.addresses(), workload.clients(), workload.inFlight());
      return;
    }
    try {
      for (int client = 0; client < workload.clients(); client++) {
        drivers.add(system.connect(workload));
      }
      this.load =
          workload == BenchRow.SUBSCRIBERS
              ? Publisher.start(publisher(system), List.copyOf(drivers), rows)
              : Lanes.start(lanes(workload, rows));
    } catch (RuntimeException | Error failed) {
      drivers.forEach(Driver::close);
      throw failed;
    }
  }

  /** Connects the clients and starts the load. */
  public static LoadClients start(RunningSystem system, BenchRow workload, RandomRows rows)
      throws InterruptedException {
    return new LoadClients(system, workload, rows);
  }

  /** Makes all rows in a new system; {@code progress} is told how many are there. */
  public static void create(RunningSystem system, RandomRows rows, IntConsumer progress) {
    int size = Math.clamp(CREATED_BYTES_MAX / rows.valueBytes(), 1, CREATED_ROWS_MAX);
    try (Driver driver = system.connect(BenchRow.PUT)) {
      for (int first = 0; first < rows.keys(); first += CREATING * size) {
        List<CompletableFuture<?>> creating = new ArrayList<>();
        int end = Math.min(rows.keys(), first + CREATING * size);
        for (int from = first; from < end; from += size) {
          Map<Key, Value> some = new LinkedHashMap<>();
          IntStream.range(from, Math.min(end, from + size))
              .forEach(key -> some.put(RandomRows.key(key), rows.value()));
          creating.add(driver.create(some));
        }
        creating.forEach(CompletableFuture::join);
        progress.accept(end);
      }
    }
  }

  public RowLoad load() {
    return load;
  }

  private Driver publisher(RunningSystem system) {
    Driver publisher = system.connect(BenchRow.PUT);
    drivers.add(publisher);
    return publisher;
  }

  private List<Lanes.Lane> lanes(BenchRow workload, RandomRows rows) {
    List<Lanes.Lane> lanes = new ArrayList<>();
    for (Driver driver : drivers) {
      switch (workload) {
        case PUT, PUT_UNARY, PUT_ONE ->
            add(lanes, workload, () -> driver.put(rows.key(), rows.value()));
        case READ -> add(lanes, workload, () -> driver.read(rows.key()));
        case HOT_KEY -> add(lanes, workload, () -> driver.update(RandomRows.key(0), rows.value()));
        case COUNTER -> {
          driver.createCounter(COUNTER).join();
          add(lanes, workload, () -> driver.increment(COUNTER));
        }
        case TXN -> {
          int all = workload.inFlight();
          IntStream.range(0, all).forEach(lane -> lanes.add(OwnRows.read(driver, rows, lane, all)));
        }
        case SUBSCRIBERS, PLACEMENTS ->
            throw new IllegalArgumentException(workload + " have no lanes");
      }
    }
    return lanes;
  }

  private static void add(List<Lanes.Lane> lanes, BenchRow workload, Lanes.Lane lane) {
    lanes.addAll(Collections.nCopies(workload.inFlight(), lane));
  }

  /** Ends the load, and the clients. */
  @Override
  public void close() {
    load.stop();
    drivers.forEach(Driver::close);
  }
}
