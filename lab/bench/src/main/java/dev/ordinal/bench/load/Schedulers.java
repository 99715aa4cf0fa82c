package dev.ordinal.bench.load;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.demo.run.SchedulerListener;
import dev.ordinal.experiment.load.PlacementLoad;
import dev.ordinal.experiment.load.SharedCluster;
import dev.ordinal.experiment.stored.ClusterRegistration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Schedulers that share one mirror and place one task in each transaction, on instances that never
 * fill up.
 */
final class Schedulers implements RowLoad, SchedulerListener {
  private static final int INSTANCES = 5_000;
  private static final long TASKS_ON_INSTANCE_MAX = 1_000_000;
  private static final ResourceRequest REQUEST = new ResourceRequest(50, 30, 0, 0, List.of());

  /** A scheduler ends with its list of tasks, and the next one takes its place. */
  private static final int TASKS_IN_LIST = 20_000;

  private static final int DIGITS = 3;

  private final Recorder nanos = new Recorder(DIGITS);
  private final Map<String, Long> failures = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<String> addresses;
  private final OrdinalClient mirrorClient;
  private final SharedCluster cluster;

  /**
   * No two loads on one store begin at the same order ID, so it makes their tasks' names differ.
   */
  private final OrderId begun;

  private Schedulers(List<String> addresses, OrdinalClient mirrorClient)
      throws InterruptedException {
    NodeShape shape =
        new NodeShape(
            TASKS_ON_INSTANCE_MAX * REQUEST.cpuMilli(),
            TASKS_ON_INSTANCE_MAX * REQUEST.memoryMib(),
            0,
            "");
    NodePool instances = NodePool.of("i%05d", Collections.nCopies(INSTANCES, shape));
    for (Transaction registration : ClusterRegistration.transactions(instances)) {
      Outcome outcome = mirrorClient.commit(registration);
      // Refused if the instances are there already.
      if (!(outcome instanceof Outcome.Refused)) {
        outcome.orThrow();
      }
    }
    this.addresses = addresses;
    this.mirrorClient = mirrorClient;
    this.begun = mirrorClient.snapshot().order();
    this.cluster = SharedCluster.open(mirrorClient, instances, begun);
  }

  /** Each of the {@code schedulers} has a client of its own and {@code inFlight} transactions. */
  static Schedulers start(List<String> addresses, int schedulers, int inFlight)
      throws InterruptedException {
    OrdinalClient client = OrdinalClient.builder(addresses).name("bench-mirror").build();
    try {
      Schedulers started = new Schedulers(addresses, client);
      for (int index = 1; index <= schedulers; index++) {
        String name = "s" + index;
        started.threads.execute(() -> started.schedule(name, inFlight));
      }
      return started;
    } catch (RuntimeException | InterruptedException | Error failed) {
      client.close();
      throw failed;
    }
  }

  private void schedule(String name, int inFlight) {
    DemoPolicy policy = DemoPolicy.RANDOM;
    try (OrdinalClient client = OrdinalClient.builder(addresses).name(name).build()) {
      for (int list = 0; !threads.isShutdown(); list++) {
        String prefix = "%d/%s/%d/".formatted(begun.value(), name, list);
        List<PendingTask> tasks =
            IntStream.range(0, TASKS_IN_LIST)
                .mapToObj(task -> new PendingTask(prefix + task, REQUEST))
                .toList();
        var settings = new PlacementLoad.Settings(name, policy, 1, inFlight, prefix.hashCode());
        new PlacementLoad(settings, cluster, client, this).run(tasks);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException failure) {
      failures.merge(Lanes.reason(failure), 1L, Long::sum);
    }
  }

  @Override
  public void onAnswered(Outcome outcome, long latencyNanos) {
    if (outcome.isCommitted()) {
      nanos.recordValue(latencyNanos);
    } else {
      failures.merge(Lanes.reason(outcome), 1L, Long::sum);
    }
  }

  @Override
  public Interval take() {
    Histogram latencies = nanos.getIntervalHistogram();
    return new Interval(latencies.getTotalCount(), latencies);
  }

  @Override
  public Map<String, Long> failures() {
    return new TreeMap<>(failures);
  }

  @Override
  public void stop() {
    threads.shutdownNow();
    threads.close();
    cluster.close();
    mirrorClient.close();
  }
}
