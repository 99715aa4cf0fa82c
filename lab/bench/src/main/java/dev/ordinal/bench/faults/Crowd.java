package dev.ordinal.bench.faults;

import dev.ordinal.bench.faults.FaultedStore.Answer;
import dev.ordinal.bench.faults.FaultedStore.Client;
import dev.ordinal.bench.faults.FaultedStore.ClientSetup;
import dev.ordinal.bench.system.SystemFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** The clients, the data and the size of one row of neighbours. Closing closes the clients. */
final class Crowd implements AutoCloseable {
  /** The timeout of clients that expect to wait. */
  static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final int VALUE_BYTES = 100;

  private final HostedStore store;
  private final Duration window;
  private final int divisor;
  private final List<Client> clients = new ArrayList<>();
  private final SplittableRandom random = new SplittableRandom(1);

  Crowd(HostedStore store, Duration window, int divisor) {
    this.store = store;
    this.window = window;
    this.divisor = divisor;
  }

  HostedStore store() {
    return store;
  }

  /** How long a load without a natural end lasts. */
  Duration duration() {
    return window.multipliedBy(2);
  }

  /** The number that stands for {@code full} in this run. */
  int size(int full) {
    return Math.ceilDiv(full, divisor);
  }

  Client connect(Duration timeout) {
    clients.add(store.system().connect(new ClientSetup(timeout, store.tls(), true)));
    return clients.getLast();
  }

  /** The rows of transaction {@code number}. Those of other numbers have other keys. */
  Map<String, byte[]> rows(String prefix, int number, int count) {
    Map<String, byte[]> rows = new LinkedHashMap<>();
    for (int i = 0; i < count; i++) {
      // An odd factor scatters the keys, and repeats none.
      int key = (number * count + i) * 0x9e3779b1;
      rows.put(prefix + Integer.toHexString(key), incompressible(VALUE_BYTES));
    }
    return rows;
  }

  byte[] incompressible(int bytes) {
    byte[] value = new byte[bytes];
    random.nextBytes(value);
    return value;
  }

  /** Commits {@code write} as a step of the preparation. */
  void commit(FaultedStore.Write write) {
    require(write.send().join() == Answer.COMMITTED, "commit a transaction");
  }

  /** The time of {@code write} without other load, when it is sent for the second time. */
  double secondsAlone(FaultedStore.Write write) {
    commit(write);
    long began = System.nanoTime();
    commit(write);
    return secondsSince(began);
  }

  /** Ends the benchmark if a step of the preparation has failed. */
  void require(boolean hasSucceeded, String step) {
    if (!hasSucceeded) {
      throw new SystemFailure(
          "%s did not %s, before the load".formatted(store.system().name(), step));
    }
  }

  static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  @Override
  public void close() {
    clients.parallelStream().forEach(Client::close);
  }
}
