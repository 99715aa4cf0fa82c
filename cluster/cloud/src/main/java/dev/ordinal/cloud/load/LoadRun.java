package dev.ordinal.cloud.load;

import dev.ordinal.cloud.load.LoadPlan.Phase;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.function.Consumer;

/** Carries out a {@link LoadPlan}, and checks after each phase that no task is lost. */
public final class LoadRun {
  private final LoadPlan plan;
  private final LoadTarget target;
  private final LoadFleet fleet;
  private final Consumer<String> say;
  private final CallPhases calls;
  private final SchedulerPhases schedulers;

  private LoadRun(LoadPlan plan, LoadTarget target, LoadFleet fleet, Consumer<String> say) {
    this.plan = plan;
    this.target = target;
    this.fleet = fleet;
    this.say = say;
    this.calls = new CallPhases(plan, target, fleet, say);
    this.schedulers = new SchedulerPhases(plan, target, fleet, say);
  }

  /**
   * Runs all phases.
   *
   * @param target has an empty store
   * @param say receives the results, line by line
   * @throws IllegalStateException if a call is refused, or tasks do not run in time
   */
  public static void run(LoadPlan plan, LoadTarget target, Consumer<String> say)
      throws IOException, InterruptedException {
    List<URI> managers = target.managers();
    List<URI> lasting =
        plan.phases().contains(Phase.KILLS) ? List.of(managers.getLast()) : managers;
    try (LoadFleet fleet = new LoadFleet(managers, lasting)) {
      new LoadRun(plan, target, fleet, say).run();
    }
  }

  private void run() throws IOException, InterruptedException {
    fleet.create();
    int agents = plan.sizes().agents();
    Meter joining = new Meter(target);
    fleet.join(agents);
    say.accept("%d instances are there after %.1f s".formatted(agents, joining.seconds()));
    schedulers.preload();
    for (Phase phase : plan.phases()) {
      run(phase);
      fleet.awaitRunningCount(running());
    }
    if (plan.phases().getLast() != Phase.STOP) {
      sayRunning();
    }
  }

  private void run(Phase phase) throws IOException, InterruptedException {
    if (phase != Phase.SERVICE && phase != Phase.IDLE) {
      target.stopSchedulers();
    }
    switch (phase) {
      case RUN -> calls.run(plan.pace());
      case SINGLE -> calls.run(plan.pace().single());
      case KILLS -> calls.kills();
      case DESCRIBE -> calls.describe();
      case SERVICE -> schedulers.service();
      case IDLE -> schedulers.idle(running());
      case STOP -> stop();
    }
  }

  private void stop() throws IOException, InterruptedException {
    sayRunning();
    calls.stop();
    fleet.awaitRunningCount(running());
    say.accept(running() == 0 ? "all have stopped" : running() + " tasks still run");
  }

  private void sayRunning() throws IOException {
    say.accept(
        "%d tasks run on %d instances; the manager has %d MiB in memory"
            .formatted(
                running(), plan.sizes().agents(), target.residentMib(LoadTarget.Part.MANAGERS)));
  }

  private int running() {
    return calls.started() + schedulers.started();
  }
}
