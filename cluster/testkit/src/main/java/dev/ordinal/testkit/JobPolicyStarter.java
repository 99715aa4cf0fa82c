package dev.ordinal.testkit;

import dev.ordinal.batch.policy.JobPolicy;
import dev.ordinal.batch.policy.PolicyLoop;
import dev.ordinal.common.Host;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.SchedulerFigures;
import dev.ordinal.testkit.loop.SimulatedProcess;
import java.time.Duration;
import java.util.Collections;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Starts a custom job scheduler, which calls the managers over the simulated network. */
record JobPolicyStarter(Managers managers, String cluster, String name, Supplier<JobPolicy> policy)
    implements SimulatedScheduler.Starter {
  @Override
  public SimulatedScheduler.Started start(
      SimulatedProcess process, ClusterStore store, Consumer<Exception> bugs) {
    ManagerClient client = managers.client(managers.newUplink(), process);
    Host.Worker worker = process.start(name, Thread::new, () -> supervise(client, bugs));
    return new SimulatedScheduler.Started(
        () -> figures(store), Collections::emptySortedMap, worker::interrupt);
  }

  /** Returns the figures that a manager has published for it. */
  private SchedulerFigures figures(ClusterStore store) {
    return store.latest().schedulers().stream()
        .filter(each -> each.scheduler().equals(name))
        .findFirst()
        .orElseGet(() -> store.figures(name, cluster));
  }

  /** Starts the policy again after an exception, as a supervisor would. */
  private void supervise(ManagerClient client, Consumer<Exception> bugs) {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        run(client, bugs);
        client.host().sleep(Duration.ofSeconds(1));
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private void run(ManagerClient client, Consumer<Exception> bugs) throws InterruptedException {
    try {
      PolicyLoop loop = new PolicyLoop(client, cluster, name, policy.get());
      while (!Thread.currentThread().isInterrupted()) {
        loop.step();
      }
    } catch (RuntimeException bug) {
      bugs.accept(bug);
    }
  }
}
