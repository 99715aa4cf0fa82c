package dev.ordinal.manager.output;

import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.OutputRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Follows one container until its task has stopped: before its start, over its restarts, and while
 * its agent is away. It asks again from the position reached, so no line is lost or repeated.
 */
final class LogFollower implements Runnable {
  private static final Duration PAUSE = Duration.ofMillis(250);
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
      while (out.isOpen()) {
        boolean isLast = hasStopped();
        copy();
        if (isLast) {
          return;
        }
        Thread.sleep(told.isEmpty() ? PAUSE : FAILURE_PAUSE);
      }
    } catch (ChannelException | InterruptedException callerHasLeft) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean hasStopped() {
    return site.store()
        .latest()
        .task(container.task().clusterName(), container.task().id())
        .map(task -> task.value().progress().isStopped())
        .orElse(true);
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
