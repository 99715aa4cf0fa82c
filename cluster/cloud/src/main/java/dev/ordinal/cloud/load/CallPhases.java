package dev.ordinal.cloud.load;

import dev.ordinal.cloud.load.LoadPlan.Pace;
import dev.ordinal.cloud.load.LoadPlan.Strategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import tools.jackson.databind.JsonNode;

/** The phases that measure calls of the API. Each prints rows of one table. */
final class CallPhases {
  private static final int TASKS_A_CALL = 10;
  private static final int DESCRIBED = 100;
  private static final double NANOS_A_MILLI = 1e6;

  private final LoadPlan plan;
  private final LoadTarget target;
  private final LoadFleet fleet;
  private final Consumer<String> say;

  /** The ARNs of the tasks that RunTask has started and StopTask has not stopped. */
  private final List<String> started = new ArrayList<>();

  private boolean isWarm;
  private boolean hasHeading;

  CallPhases(LoadPlan plan, LoadTarget target, LoadFleet fleet, Consumer<String> say) {
    this.plan = plan;
    this.target = target;
    this.fleet = fleet;
    this.say = say;
  }

  /** The number of tasks that RunTask has started and StopTask has not stopped. */
  int started() {
    return started.size();
  }

  /** A row of RunTask for each strategy. */
  void run(Pace pace) throws InterruptedException {
    warmUp();
    String clients = pace.clients() == 1 ? "1 client" : pace.clients() + " clients";
    for (Strategy strategy : plan.strategies()) {
      runRow("RunTask of %d, %s, %s".formatted(TASKS_A_CALL, clients, strategy), strategy, pace);
    }
  }

  void kills() throws InterruptedException {
    warmUp();
    target.loseLeader();
    runRow("after the leader was killed", plan.strategies().getFirst(), plan.pace());
    target.loseCopies();
    runRow("after a manager was killed", plan.strategies().getFirst(), plan.pace());
  }

  /**
   * Mixes all strategies, from one client and then from all, so that no row runs code that is new
   * to the JIT compilers. Its tasks keep running, and use at most half of the spare capacity.
   */
  private void warmUp() throws InterruptedException {
    if (isWarm) {
      return;
    }
    isWarm = true;
    List<Strategy> strategies = plan.strategies();
    Pace all = new Pace(plan.pace().clients(), 0, plan.warmUp().dividedBy(2), Duration.ZERO);
    int before = fleet.running().count();
    Map<String, Long> asked = new ConcurrentHashMap<>();
    Meter meter = new Meter(target);
    long calls = plan.spareRoom() / 4 / TASKS_A_CALL;
    for (Pace pace : List.of(all.single(), all)) {
      var _ =
          Clients.run(
              pace,
              Math.clamp(calls, 0, Integer.MAX_VALUE),
              (number, due) -> runTask(strategies.get(number % strategies.size()), due, asked));
    }
    fleet.running().await(before + asked.size());
    started.addAll(asked.keySet());
    if (plan.warmUp().isPositive()) {
      say.accept(
          "the warm-up has started %d tasks in %.0f s".formatted(asked.size(), meter.seconds()));
    }
  }

  private void runRow(String name, Strategy strategy, Pace pace) throws InterruptedException {
    int calls = Math.ceilDiv(plan.sizes().tasks(), plan.runRows() * TASKS_A_CALL);
    int before = fleet.running().count();
    Map<String, Long> asked = new ConcurrentHashMap<>();
    Meter meter = new Meter(target);
    row(name, Clients.run(pace, calls, (_, due) -> runTask(strategy, due, asked)), meter);
    fleet.running().await(before + asked.size());
    double seconds = meter.seconds();
    String processors = meter.forEach(asked.size());
    Histogram waits = new Histogram(3);
    asked.forEach((task, due) -> waits.recordValue(fleet.running().sinceNanos(task) - due));
    say.accept(line("  tasks, until RUNNING", waits, seconds));
    say.accept(processors);
    started.addAll(asked.keySet());
  }

  private record Answer(List<Started> tasks, JsonNode failures) {}

  private record Started(String taskArn) {}

  /** Adds the started tasks to {@code asked}, each with the time of the call. */
  private void runTask(Strategy strategy, long dueNanos, Map<String, Long> asked)
      throws InterruptedException {
    Map<String, Object> request =
        Map.of(
            "taskDefinition",
            LoadFleet.APP,
            "count",
            TASKS_A_CALL,
            "placementStrategy",
            strategy.field());
    byte[] answer = ApiClient.await("RunTask", fleet.api().send("RunTask", request));
    Answer parsed = ApiClient.MAPPER.readValue(answer, Answer.class);
    if (parsed.tasks().size() < TASKS_A_CALL) {
      throw new IllegalStateException(
          "RunTask started %d of %d tasks: %s"
              .formatted(parsed.tasks().size(), TASKS_A_CALL, parsed.failures().path(0)));
    }
    for (Started task : parsed.tasks()) {
      asked.put(task.taskArn(), dueNanos);
    }
  }

  void describe() throws InterruptedException {
    Meter meter = new Meter(target);
    Histogram latencies =
        Clients.run(
            plan.pace(),
            started.isEmpty() ? 0 : DESCRIBED,
            (number, _) -> {
              int from = number * DESCRIBED % Math.max(1, started.size() - DESCRIBED);
              List<String> some = started.subList(from, Math.min(from + DESCRIBED, started.size()));
              call("DescribeTasks", Map.of("tasks", some));
            });
    row("DescribeTasks of " + DESCRIBED, latencies, meter);
  }

  /** Stops the tasks that RunTask has started, as many as the time allows. */
  void stop() throws InterruptedException {
    Meter meter = new Meter(target);
    Histogram latencies =
        Clients.run(
            plan.pace(),
            started.size(),
            (number, _) -> call("StopTask", Map.of("task", started.get(number))));
    row("StopTask", latencies, meter);
    started.subList(0, Math.toIntExact(latencies.getTotalCount())).clear();
  }

  private void call(String operation, Object request) throws InterruptedException {
    var _ = ApiClient.await(operation, fleet.api().send(operation, request));
  }

  private void row(String name, Histogram latencies, Meter meter) {
    if (!hasHeading) {
      hasHeading = true;
      say.accept(
          "%-42s %7s %9s %8s %8s %8s"
              .formatted("", "count", "a second", "p50 ms", "p99 ms", "max"));
    }
    say.accept(line(name, latencies, meter.seconds()));
  }

  private static String line(String name, Histogram nanos, double seconds) {
    return "%-42s %7d %9.0f %8.1f %8.1f %8.1f"
        .formatted(
            name,
            nanos.getTotalCount(),
            nanos.getTotalCount() / seconds,
            nanos.getValueAtPercentile(50) / NANOS_A_MILLI,
            nanos.getValueAtPercentile(99) / NANOS_A_MILLI,
            nanos.getMaxValue() / NANOS_A_MILLI);
  }
}
