package dev.ordinal.cloud;

import dev.ordinal.agent.SimulatedFleet;
import dev.ordinal.agent.link.ManagerCalls;
import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/**
 * {@code ordinal cloud load}: measures the manager with many simulated instances, also while
 * processes are killed.
 */
@Command(
    name = "load",
    description = {
      "Measures how fast many tasks start and stop on simulated instances.",
      "Meanwhile the store's leader and one of two managers are killed; no task may be lost."
    })
final class CloudLoad extends Verb {
  private static final int TASKS_A_CALL = 10;
  private static final int DESCRIBED = 100;
  private static final int JOINING_AT_ONCE = 500;
  private static final int LOOK_MILLIS = 200;
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @Within(min = 1)
  @Option(names = "--agents", description = "Default: ${DEFAULT-VALUE}.")
  private int agents = 1000;

  @Within(min = 1)
  @Option(names = "--tasks", description = "Default: ${DEFAULT-VALUE}.")
  private int tasks = 10_000;

  @Option(names = "--clients", description = "Default: ${DEFAULT-VALUE}.")
  @Within(min = 1)
  private int clients = 8;

  @Override
  public Integer call() throws Exception {
    Path output = Path.of(System.getProperty("java.io.tmpdir"));
    try (ProgramProcesses programs = new ProgramProcesses(output);
        HttpClient http = HttpClient.newHttpClient()) {
      programs.startManagers(agents);
      List<URI> survivor = List.of(programs.managers().getLast());
      try (SimulatedFleet fleet =
          new SimulatedFleet("default", survivor, ContainerLifetime.ENDLESS)) {
        ManagerCalls calls = new ManagerCalls(http, programs.managers());
        prepare(calls, fleet);
        load(programs, calls);
      }
      return 0;
    }
  }

  private void load(ProgramProcesses programs, ManagerCalls calls) throws Exception {
    out().printf("%-28s %8s %9s %9s %9s %9s%n", "", "calls", "calls/s", "p50 ms", "p99 ms", "max");
    Queue<String> started = new ConcurrentLinkedQueue<>();
    int part = Math.ceilDiv(tasks, 3 * TASKS_A_CALL);
    measure("RunTask of 10", part, _ -> run(calls, started));
    programs.loseLeader();
    measure("after the leader was killed", part, _ -> run(calls, started));
    programs.loseCopies();
    measure("after a manager was killed", part, _ -> run(calls, started));
    awaitCount(calls, "runningTasksCount", started.size());
    List<String> all = List.copyOf(started);
    measure("DescribeTasks of 100", DESCRIBED, i -> describe(calls, all, i));
    System.out.printf(
        "%d tasks run on %d instances; the manager has %d MiB in memory%n",
        all.size(), agents, programs.lastManager().residentMib());
    measure("StopTask", all.size(), i -> calls.call("StopTask", Map.of("task", all.get(i))));
    awaitCount(calls, "runningTasksCount", 0);
    System.out.println("all have stopped");
  }

  private interface Call {
    void make(int number) throws InterruptedException;
  }

  /** Lets the clients make the calls 0 to {@code count} - 1, and prints their rate and latency. */
  private void measure(String name, int count, Call call) throws Exception {
    List<Callable<Long>> timed =
        IntStream.range(0, count).<Callable<Long>>mapToObj(i -> () -> nanos(call, i)).toList();
    Histogram latency = new Histogram(3);
    long begun = System.nanoTime();
    try (var threads = Executors.newFixedThreadPool(clients, Thread.ofVirtual().factory())) {
      for (Future<Long> nanos : threads.invokeAll(timed)) {
        latency.recordValue(nanos.get());
      }
    }
    System.out.printf(
        "%-28s %8d %9.0f %9.1f %9.1f %9.1f%n",
        name,
        count,
        count * 1e9 / (System.nanoTime() - begun),
        latency.getValueAtPercentile(50) / 1e6,
        latency.getValueAtPercentile(99) / 1e6,
        latency.getMaxValue() / 1e6);
  }

  private static long nanos(Call call, int number) throws InterruptedException {
    long begun = System.nanoTime();
    call.make(number);
    return System.nanoTime() - begun;
  }

  private void prepare(ManagerCalls calls, SimulatedFleet fleet) throws Exception {
    var _ = calls.call("CreateCluster", Map.of());
    Map<String, Object> container = Map.of("name", "app", "image", "any", "cpu", 10, "memory", 10);
    var _ =
        calls.call(
            "RegisterTaskDefinition",
            Map.of("family", "app", "containerDefinitions", List.of(container)));
    long begun = System.nanoTime();
    for (int there = 0; there < agents; ) {
      int next = Math.min(agents, there + JOINING_AT_ONCE);
      for (int i = there; i < next; i++) {
        fleet.add("t2.micro", "us-east-1" + "abc".charAt(i % 3));
      }
      awaitCount(calls, "registeredContainerInstancesCount", next);
      there = next;
    }
    Map<String, String> missing = Map.of("filter", "agentConnected == false");
    while (!calls.call("ListContainerInstances", missing).path("containerInstanceArns").isEmpty()) {
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
    System.out.printf(
        "%d instances are there after %.1f s%n", agents, (System.nanoTime() - begun) / 1e9);
  }

  private static void run(ManagerCalls calls, Queue<String> started) throws InterruptedException {
    JsonNode answer = calls.call("RunTask", Map.of("taskDefinition", "app", "count", TASKS_A_CALL));
    answer.path("tasks").forEach(task -> started.add(task.path("taskArn").asString()));
  }

  private static void describe(ManagerCalls calls, List<String> all, int index)
      throws InterruptedException {
    int from = index * DESCRIBED % Math.max(1, all.size() - DESCRIBED);
    List<String> some = all.subList(from, Math.min(from + DESCRIBED, all.size()));
    var _ = calls.call("DescribeTasks", Map.of("tasks", some));
  }

  private static void awaitCount(ManagerCalls calls, String count, int wanted) throws Exception {
    int found = -1;
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (found != wanted) {
      if (System.nanoTime() > end) {
        throw new IllegalStateException(
            "%s is %d after %s, and should be %d".formatted(count, found, PATIENCE, wanted));
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      found = calls.call("DescribeClusters", Map.of()).path("clusters").path(0).path(count).asInt();
    }
  }
}
