package dev.ordinal.cloud.load;

import dev.ordinal.cloud.load.LoadTarget.Part;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The phases that need schedulers. */
final class SchedulerPhases {
  private static final List<Part> SCHEDULERS = List.of(Part.SERVICES, Part.DAEMONS, Part.JOBS);

  /** The size of the services of the preload and the warm-up. */
  private static final int SERVICE_TASKS = 1_000;

  /** A scheduler that uses more of a core is still starting, or is never idle. */
  private static final double SETTLED_PERCENT = 10;

  private static final int SETTLING_SECONDS_MAX = 60;

  private final LoadPlan plan;
  private final LoadTarget target;
  private final LoadFleet fleet;
  private final Consumer<String> say;
  private int services;
  private int started;
  private boolean isWarm;

  SchedulerPhases(LoadPlan plan, LoadTarget target, LoadFleet fleet, Consumer<String> say) {
    this.plan = plan;
    this.target = target;
    this.fleet = fleet;
    this.say = say;
  }

  /** The number of tasks of all services. */
  int started() {
    return started;
  }

  /** Creates the services that run before the first phase. */
  void preload() throws InterruptedException {
    int tasks = plan.sizes().preloaded();
    if (tasks == 0) {
      return;
    }
    Meter meter = new Meter(target);
    List<String> names = new ArrayList<>();
    for (int left = tasks; left > 0; left -= SERVICE_TASKS) {
      names.add(create(Math.min(left, SERVICE_TASKS)));
    }
    try (Preload preload = new Preload(target.store())) {
      preload.fill(names);
    }
    fleet.running().await(tasks);
    started += tasks;
    say.accept(
        "%d tasks of %d services run after %.1f s".formatted(tasks, services, meter.seconds()));
    say.accept(meter.forEach(tasks));
  }

  void service() throws IOException, InterruptedException {
    target.startScheduler(Part.SERVICES);
    warmUp();
    int tasks = plan.sizes().service();
    String name = create(0);
    Meter meter = new Meter(target);
    scale(name, tasks);
    say.accept(
        "a service grows from 0 to %d running tasks in %.2f s".formatted(tasks, meter.seconds()));
    say.accept(meter.forEach(tasks));
  }

  /** Its tasks keep running, and use at most half of the spare capacity. */
  private void warmUp() throws InterruptedException {
    long end = System.nanoTime() + plan.warmUp().toNanos();
    long room = isWarm ? 0 : plan.spareRoom() / 2;
    isWarm = true;
    int size = Math.min(SERVICE_TASKS, plan.sizes().service());
    int before = started;
    Meter meter = new Meter(target);
    for (; room >= size && System.nanoTime() < end; room -= size) {
      scale(create(0), size);
    }
    if (plan.warmUp().isPositive()) {
      say.accept(
          "the warm-up has started %d tasks in %.0f s"
              .formatted(started - before, meter.seconds()));
    }
  }

  /** Creates a service, and returns its name. */
  private String create(int tasks) throws InterruptedException {
    String name = "service-" + services++;
    var _ =
        fleet
            .api()
            .call(
                "CreateService",
                Map.of(
                    "serviceName", name, "taskDefinition", LoadFleet.APP, "desiredCount", tasks));
    return name;
  }

  private void scale(String service, int tasks) throws InterruptedException {
    int before = fleet.running().count();
    var _ = fleet.api().call("UpdateService", Map.of("service", service, "desiredCount", tasks));
    fleet.running().await(before + tasks);
    started += tasks;
  }

  /** Measures the schedulers while nothing changes, after they have loaded their copies. */
  void idle(int running) throws IOException, InterruptedException {
    for (Part scheduler : SCHEDULERS) {
      target.startScheduler(scheduler);
    }
    for (int second = 0; second < SETTLING_SECONDS_MAX; second++) {
      Meter settling = measure(Duration.ofSeconds(1));
      if (SCHEDULERS.stream().allMatch(each -> settling.percent(each) < SETTLED_PERCENT)) {
        break;
      }
    }
    Meter meter = measure(plan.pace().idle());
    for (Part scheduler : SCHEDULERS) {
      say.accept(
          "the idle scheduler of %s uses %.1f %% of a core and %d MiB, with %d tasks"
              .formatted(
                  Meter.name(scheduler),
                  meter.percent(scheduler),
                  target.residentMib(scheduler),
                  running));
    }
  }

  private Meter measure(Duration time) throws InterruptedException {
    Meter meter = new Meter(target);
    TimeUnit.NANOSECONDS.sleep(time.toNanos());
    return meter;
  }
}
