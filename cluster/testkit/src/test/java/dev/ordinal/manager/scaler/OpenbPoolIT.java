package dev.ordinal.manager.scaler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Maps;
import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.catalog.MachinePoolRows;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCloud;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pool of the openb cluster's largest machines runs the whole trace, and prints its figures. */
@Tag("demo")
@Tag("long")
class OpenbPoolIT {
  private static final MachinePool.Size SIZE =
      new MachinePool.Size(128_000, 786_432, 8, true, new TreeMap<>());
  private static final Rules ANYWHERE = new Rules("", List.of(), false, List.of());

  private record Pod(String name, Need need, long arrival, long seconds) {
    static Pod of(String line) {
      String[] cells = line.split(",", -1);
      int gpus = Integer.parseInt(cells[3]);
      long created = Long.parseLong(cells[8]);
      return new Pod(
          cells[0],
          new Need(
              Long.parseLong(cells[1]),
              Math.max(4, Long.parseLong(cells[2])),
              List.of(),
              List.of(),
              gpus == 1 ? GpuNeed.share(Integer.parseInt(cells[4])) : GpuNeed.whole(gpus),
              List.of()),
          created,
          Long.parseLong(cells[9]) - created);
    }
  }

  @Test
  void thePoolCostsLittleMoreThanPackingWithoutDelayAndWaitsAreShort() throws IOException {
    String folder = System.getenv("ORDINAL_OPENB");
    assumeTrue(folder != null, "skipped: ORDINAL_OPENB does not name the openb trace");
    List<Pod> pods =
        Files.readAllLines(Path.of(folder, "openb_pod_list_default.csv")).stream()
            .skip(1)
            .map(Pod::of)
            .toList();

    try (SimulatedCluster cluster = SimulatedCluster.builder().audit(false).start()) {
      SimulatedCloud cloud = new SimulatedCloud(cluster);
      cloud.add(SimulatedCloud.pool("gpu", 0, MachinePool.MACHINES_MAX, SIZE), "");
      var _ = cloud.startScaler();
      List<Duration> waits = play(pods, cluster, cloud).stream().sorted().toList();
      double hours = cloud.paid().toSeconds() / 3_600.0;
      double packed = hoursWithoutDelay(pods);
      Duration p95 = waits.get(waits.size() * 95 / 100);
      IO.println(
          "%d tasks on %d machines, at most %d at once"
              .formatted(waits.size(), cloud.created().size(), cloud.peak()));
      IO.println(
          "machine hours: %d, without delay %d, at least %d"
              .formatted(Math.round(hours), Math.round(packed), Math.round(hoursAtLeast(pods))));
      IO.println(
          "waits: median %s, p95 %s, longest %s"
              .formatted(waits.get(waits.size() / 2), p95, waits.getLast()));

      assertThat(waits).hasSameSizeAs(pods);
      assertThat(hours).isLessThanOrEqualTo(1.3 * packed);
      assertThat(p95).isLessThan(SimulatedCloud.BOOT.multipliedBy(2));
    }
  }

  /** Submits each pod as a job, and returns the waits once all machines are gone. */
  private static List<Duration> play(
      List<Pod> pods, SimulatedCluster cluster, SimulatedCloud cloud) {
    Map<Need, String> definitions = new HashMap<>();
    pods.forEach(pod ->
        definitions.computeIfAbsent(
            pod.need, need -> define(cluster, "size" + definitions.size(), need)));
    Map<String, Pod> byGroup = Maps.uniqueIndex(pods, pod -> "job:" + pod.name);
    Instant start = cluster.now();
    List<Duration> waits = new ArrayList<>();
    NavigableSet<Instant> events = new TreeSet<>();
    cluster.taskBehavior(task -> {
      Pod pod = Objects.requireNonNull(byGroup.get(task.group()));
      waits.add(start.plusSeconds(pod.arrival).until(cluster.now()));
      events.add(cluster.now().plusSeconds(pod.seconds));
      return TaskBehavior.exitsAfter(Duration.ofSeconds(pod.seconds));
    });
    Deque<Pod> coming = new ArrayDeque<>(pods);
    Instant limit = start.plus(Duration.ofDays(365));
    while (!coming.isEmpty() || waits.size() < pods.size() || !cloud.machines().isEmpty()) {
      assertThat(cluster.now()).isBefore(limit);
      while (!coming.isEmpty()
          && !start.plusSeconds(coming.getFirst().arrival).isAfter(cluster.now())) {
        Pod pod = coming.removeFirst();
        cluster
            .jobs()
            .submit(pod.name, JobSpec.of(Objects.requireNonNull(definitions.get(pod.need)), 1));
      }
      // The scaler gets a round after each event. Time in which nothing is due is skipped.
      cluster.advance(Scaler.PAUSE.plusMillis(500));
      events.headSet(cluster.now().minusSeconds(1)).clear();
      cluster.skipTo(
          Stream.of(
                  Stream.of(cloud.boot(), limit),
                  events.stream().limit(1),
                  coming.stream().limit(1).map(pod -> start.plusSeconds(pod.arrival)),
                  cluster.catalog().all(MachinePoolRows.MACHINES).stream()
                      .flatMap(OpenbPoolIT::nextLook))
              .flatMap(each -> each)
              .min(Comparator.naturalOrder())
              .filter(next -> next.isBefore(limit) || !cloud.machines().isEmpty())
              .orElse(start));
    }
    return waits;
  }

  private static Stream<Instant> nextLook(PoolMachine machine) {
    Moment due = machine.phase() == PoolMachine.Phase.READY ? machine.due() : machine.since();
    return due == null ? Stream.empty() : Stream.of(Instant.ofEpochMilli(due.millis()));
  }

  private static String define(SimulatedCluster cluster, String family, Need need) {
    List<?> gpus =
        need.gpus() == 0
            ? List.of()
            : List.of(
                Map.of("type", "GPU", "value", Resources.Kind.GPU.number(need.gpu().totalMilli())));
    Map<String, ?> container =
        Map.of(
            "name",
            "c",
            "image",
            "i",
            "cpu",
            need.cpu(),
            "memory",
            need.memory(),
            "resourceRequirements",
            gpus);
    cluster.call(
        "RegisterTaskDefinition",
        Map.of("family", family, "containerDefinitions", List.of(container)));
    return family;
  }

  /** No packing needs less, even if it moves and splits tasks. */
  private static double hoursAtLeast(List<Pod> pods) {
    NavigableMap<Long, Resources> changes = new TreeMap<>();
    for (Pod pod : pods) {
      changes.merge(pod.arrival, Resources.of(pod.need), Resources::plus);
      changes.merge(pod.arrival + pod.seconds, Resources.of(pod.need).times(-1), Resources::plus);
    }
    Resources machine = new Resources(SIZE.cpu(), SIZE.memory(), (long) SIZE.gpus() * Gpu.WHOLE);
    Resources used = Resources.NONE;
    double seconds = 0;
    long last = 0;
    for (Map.Entry<Long, Resources> change : changes.entrySet()) {
      seconds += Math.ceil(used.partOf(machine)) * (change.getKey() - last);
      used = used.plus(change.getValue());
      last = change.getKey();
    }
    return seconds / 3_600;
  }

  private record Held(long until, int machine, Need need, List<String> gpus) {}

  /**
   * Each task starts on arrival, on the fullest machine where it fits. A machine costs only while
   * it has a task.
   */
  private static double hoursWithoutDelay(List<Pod> pods) {
    List<Instance> machines = new ArrayList<>();
    List<Long> busyUntil = new ArrayList<>();
    Queue<Held> held = new PriorityQueue<>(Comparator.comparingLong(Held::until));
    long seconds = 0;
    for (Pod pod : pods) {
      while (!held.isEmpty() && held.element().until <= pod.arrival) {
        Held ended = held.remove();
        machines.set(
            ended.machine, machines.get(ended.machine).without(ended.need, "", ended.gpus));
      }
      int index =
          IntStream.range(0, machines.size())
              .filter(each -> Planner.obstacle(machines.get(each), pod.need, ANYWHERE) == null)
              .boxed()
              .min(Comparator.comparingLong(each -> machines.get(each).free().memory()))
              .orElse(machines.size());
      if (index == machines.size()) {
        machines.add(
            new Instance(
                "",
                true,
                new Instance.Agent(true, "", "", 0),
                new Free(SIZE.cpu(), SIZE.memory(), new TreeSet<>(), SIZE.gpus()),
                new TreeMap<>(),
                new TreeMap<>()));
        busyUntil.add(0L);
      }
      long end = pod.arrival + pod.seconds;
      held.add(new Held(end, index, pod.need, machines.get(index).free().gpusFor(pod.need.gpu())));
      machines.set(index, machines.get(index).with(pod.need, ""));
      seconds += Math.max(0, end - Math.max(pod.arrival, busyUntil.get(index)));
      busyUntil.set(index, Math.max(end, busyUntil.get(index)));
    }
    return seconds / 3_600.0;
  }
}
