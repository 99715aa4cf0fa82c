package dev.ordinal.manager.output;

import dev.ordinal.common.Backoff;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.OutputRequest;
import dev.ordinal.manager.model.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Follows one container until its task has stopped: before its start, over its restarts, and while
 * its agent is away. It asks again from the position reached, so no line is lost or repeated.
 */
final class LogFollower implements Runnable {
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration QUIET_PAUSE_MAX = Duration.ofSeconds(15);
  private static final Duration FAILURE_PAUSE = Duration.ofSeconds(1);

  private final LogsService site;
  private final ContainerRef container;
  private final CallerOutput out;
  private OutputRequest request;

  /** The failure that the caller was last told; empty: none. */
  private String told;

  /**
   * @param first says where to begin
   */
  LogFollower(
      LogsService site,
      ContainerRef container,
      OutputRequest first,
      String told,
      CallerOutput out) {
    this.site = site;
    this.container = container;
    this.request = first.following();
    this.told = told;
    this.out = out;
  }

  @Override
  public void run() {
    try {
      // The shortest delay is half of the first ceiling, and awaitChange needs a whole pause.
      Backoff backoff = new Backoff(PAUSE.multipliedBy(2), QUIET_PAUSE_MAX);
      while (out.isOpen()) {
        Optional<Task.Progress> progress = progress();
        long before = request.positions().from();
        copy();
        if (progress.map(Task.Progress::isStopped).orElse(true)) {
          return;
        }
        // A container that has yet to start, or has exited, may stay so for weeks.
        boolean hasMoved = request.positions().from() > before;
        if (hasMoved) {
          backoff.reset();
        }
        Duration quiet = hasMoved ? PAUSE : backoff.next();
        awaitChange(progress, told.isEmpty() ? quiet : FAILURE_PAUSE);
      }
    } catch (ChannelException | InterruptedException callerHasLeft) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until the task's progress is no longer {@code known}, for about {@code max} at most. */
  private void awaitChange(Optional<Task.Progress> known, Duration max)
      throws InterruptedException {
    for (long left = max.dividedBy(PAUSE); left > 0 && progress().equals(known); left--) {
      Thread.sleep(PAUSE);
    }
  }

  private Optional<Task.Progress> progress() {
    return site.store()
        .latest()
        .task(container.task().clusterName(), container.task().id())
        .map(task -> task.value().progress());
  }

  /** Copies until the container exits, or its agent fails. */
  private void copy() throws ChannelException, InterruptedException {
    try (AgentOutput output = AgentOutput.open(site.agents(), container.task(), request)) {
      try {
        for (List<LogEntry> batch = output.nextBatch();
            !batch.isEmpty();
            batch = output.nextBatch()) {
          told = "";
          out.send(batch);
        }
        told = "";
      } finally {
        if (told.isEmpty() || output.position() > 0) {
          request = request.from(output.position());
        }
      }
    } catch (ChannelException failure) {
      if (!told.equals(failure.getMessage())) {
        told = String.valueOf(failure.getMessage());
        out.send(List.of(container.notice(Instant.now(), told)));
      }
    }
  }
}
