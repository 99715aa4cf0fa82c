package dev.ordinal.agent;

import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ChannelService;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.channel.TaskUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/** Tells a manager what the tasks of this agent use. */
record UsageReports(Map<String, TaskRun> tasks) implements ChannelService {
  private static final int AT_ONCE_MAX = 64;

  /** Shorter than the manager's, so that one slow task does not cost the answers for the others. */
  private static final long PATIENCE_MILLIS = TaskUsage.PATIENCE.toMillis() * 2 / 3;

  @Override
  public void serve(JsonNode request, MessageChannel channel)
      throws ChannelException, InterruptedException {
    List<Callable<Optional<TaskUsage>>> measurements = new ArrayList<>();
    tasks.values().forEach(task -> measurements.add(task.meter()::measure));
    try (ExecutorService threads =
        Executors.newFixedThreadPool(AT_ONCE_MAX, Thread.ofVirtual().factory())) {
      for (var answer : threads.invokeAll(measurements, PATIENCE_MILLIS, TimeUnit.MILLISECONDS)) {
        if (answer.state() == Future.State.SUCCESS && answer.resultNow().isPresent()) {
          answer.resultNow().get().sendTo(channel);
        }
      }
    }
  }
}
