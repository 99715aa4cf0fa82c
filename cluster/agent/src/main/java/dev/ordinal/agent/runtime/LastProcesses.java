package dev.ordinal.agent.runtime;

import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for killed processes. One keeps its GPU memory until the kernel has let it exit. */
final class LastProcesses {
  private static final Logger LOG = LoggerFactory.getLogger(LastProcesses.class);
  private static final long PAUSE_MILLIS_MIN = 10;
  private static final long PAUSE_MILLIS_MAX = 1_000;
  static final Duration USUAL_MAX = Duration.ofSeconds(30);

  private LastProcesses() {}

  /** Returns when no process has one of these tags, however long that takes. */
  static void await(List<ProcessTag> tags) throws InterruptedException {
    long begun = System.nanoTime();
    long pause = PAUSE_MILLIS_MIN;
    boolean hasWarned = false;
    for (ProcessTag tag : tags) {
      while (!tag.isGone()) {
        if (!hasWarned && System.nanoTime() - begun > USUAL_MAX.toNanos()) {
          hasWarned = true;
          LOG.atWarn()
              .addKeyValue("processes", tag.ids())
              .log("killed processes do not exit; their task keeps its GPUs until they do");
        }
        Thread.sleep(pause);
        pause = Math.min(2 * pause, PAUSE_MILLIS_MAX);
        tag.kill();
      }
    }
  }
}
