package dev.ordinal.engine.queue;

import dev.ordinal.common.Printable;
import dev.ordinal.engine.queue.plan.QueueHead;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.manager.model.Moment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects the schedulers that do not take the capacity which is left to them. Such a scheduler
 * hangs, or sees an old state. A dead one loses its head with its lease. Thread-safe.
 */
final class Stalls {
  private static final Logger LOG = LoggerFactory.getLogger(Stalls.class);

  /**
   * A scheduler has stalled if others have waited for this long, and its work has started nothing.
   */
  private static final long GRACE_MILLIS = 10_000;

  /** Its head is then ignored for this long. Each further stall of the same work doubles that. */
  private static final long IGNORED_MILLIS = 60_000;

  private static final int DOUBLINGS_MAX = 6;

  /** Work that waits is planned again sooner than this, so a longer pause ends a wait. */
  private static final long PAUSE_MAX_MILLIS = 15_000;

  private final Map<String, Wait> waits = new HashMap<>();

  /** Others have waited for one piece of a scheduler's work, which has started nothing since. */
  private static final class Wait {
    WaitingWork work;

    /** When the present wait began; null: nobody waits now. */
    @Nullable Moment since;

    long lastMillis;
    long stalledMillis;
    int stalls;

    Wait(WaitingWork work) {
      this.work = work;
    }

    /** Returns false if the work has started a task, or has left. More tasks may join it. */
    boolean goesOnIn(QueueHead head) {
      Optional<WaitingWork> same =
          head.work().stream()
              .filter(each -> each.owner().equals(work.owner()) && each.tasks() >= work.tasks())
              .findAny();
      work = same.orElse(work);
      return same.isPresent();
    }

    boolean isIgnored(Moment now) {
      return stalls > 0
          && Math.abs(now.millis() - stalledMillis)
              < IGNORED_MILLIS << Math.min(stalls - 1, DOUBLINGS_MAX);
    }
  }

  /** Returns those of the schedulers that have not stalled. */
  synchronized List<String> live(
      Set<String> schedulers, Function<String, QueueHead> heads, Moment now) {
    waits.entrySet().removeIf(each -> !each.getValue().goesOnIn(heads.apply(each.getKey())));
    return schedulers.stream()
        .filter(name ->
            Optional.ofNullable(waits.get(name)).filter(wait -> wait.isIgnored(now)).isEmpty())
        .toList();
  }

  synchronized void waitedFor(WaitingWork rival, Moment now) {
    String scheduler = rival.entitlement().scheduler();
    Wait wait = waits.computeIfAbsent(scheduler, _ -> new Wait(rival));
    if (wait.since == null || Math.abs(now.millis() - wait.lastMillis) > PAUSE_MAX_MILLIS) {
      wait.work = rival;
      wait.since = now;
    } else if (!wait.work.owner().equals(rival.owner())) {
      return;
    }

    wait.lastMillis = now.millis();
    if (now.millis() - wait.since.millis() >= GRACE_MILLIS) {
      wait.since = null;
      wait.stalledMillis = now.millis();
      wait.stalls++;
      LOG.atWarn()
          .addKeyValue("scheduler", Printable.of(scheduler))
          .log("does not start its waiting work, so other work takes the capacity; see its log");
    }
  }

  synchronized void foundBlocked(String scheduler) {
    Optional.ofNullable(waits.get(scheduler)).ifPresent(wait -> wait.since = null);
  }
}
