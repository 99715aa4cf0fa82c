package dev.ordinal.agent;

import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.common.Host;
import dev.ordinal.manager.client.ManagerClient;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Regularly removes what ended tasks and earlier agents have left on the machine.
 *
 * @param search looks for the tasks of earlier agents
 */
record Housekeeping(
    ManagerClient manager, String cluster, ContainerRuntime runtime, Workers.Job search) {
  private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);
  private static final Duration PAUSE = Duration.ofMinutes(1);
  private static final int ROUNDS_A_SWEEP = 10;

  /** The first sweep comes late, so that the tasks of an earlier agent are found before. */
  void run() throws InterruptedException {
    Host host = manager.host();
    OutputRetention retention =
        new OutputRetention(OutputRetention.Describer.of(manager, cluster), runtime.output());
    for (long round = 1; ; round++) {
      clean(search);
      host.sleep(PAUSE);
      clean(runtime::reclaimDisk);
      if (round % ROUNDS_A_SWEEP == 0) {
        clean(() -> runtime.sweep(host.clock().instant()));
        clean(retention::sweep);
      }
    }
  }

  /** Runs a job whose failure must not end the agent. */
  static void clean(Workers.Job job) throws InterruptedException {
    try {
      job.run();
    } catch (RuntimeException fault) {
      LOG.atWarn().setCause(fault).log("ended tasks cannot be cleaned up; trying again later");
    }
  }
}
