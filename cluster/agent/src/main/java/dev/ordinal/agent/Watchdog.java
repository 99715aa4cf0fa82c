package dev.ordinal.agent;

import dev.ordinal.agent.runtime.TaskKiller;
import dev.ordinal.common.Host;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.TaskLimits;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills the tasks that a dead or frozen agent should have stopped, before managers give them up. It
 * runs outside the agent's process, and knows only its {@link FenceNote}.
 */
@Internal
public record Watchdog(Host host, Identity identity, TaskKiller killer) {
  private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

  /** The age of a confirmation that shows a working agent. */
  private static final Duration FRESH = Duration.ofSeconds(20);

  /** The time after a task's limit at which it is killed. A working agent has done so by then. */
  private static final Duration DELAY = TaskLimits.KILL_DELAY.plusSeconds(2);

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** Returns whether the agent has tasks that managers may give up. */
  public boolean hasTasks() {
    return identity.readNote().isPresent();
  }

  /** Watches until the agent is confirmed again, or all such tasks are dead. */
  public void run() throws InterruptedException {
    Set<String> dead = new HashSet<>();
    while (true) {
      FenceNote note = FenceNote.read(identity).orElse(null);
      if (note == null || note.age(host).compareTo(FRESH) < 0 || !killOverdue(note, dead)) {
        return;
      }
      host.sleep(PAUSE);
    }
  }

  /**
   * Adds the ARNs of the tasks that it kills to {@code dead}, and returns whether others are left.
   */
  private boolean killOverdue(FenceNote note, Set<String> dead) throws InterruptedException {
    for (FenceNote.Entry task : note.tasks()) {
      String arn = task.outline().arn();
      boolean isOverdue = note.age(host).compareTo(DELAY.plusSeconds(task.lostAfterSeconds())) >= 0;
      if (isOverdue && !dead.contains(arn) && killer.kill(task.outline())) {
        dead.add(arn);
        LOG.atWarn()
            .addKeyValue("task", arn)
            .log("the agent is silent; killed a task that may run elsewhere");
      }
    }
    return note.tasks().stream().anyMatch(task -> !dead.contains(task.outline().arn()));
  }
}
