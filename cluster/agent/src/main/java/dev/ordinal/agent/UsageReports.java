package dev.ordinal.agent;

import dev.ordinal.agent.link.ManagerSocket;
import dev.ordinal.common.Host;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ChannelService;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.usage.TaskTotals;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Tells a manager what the tasks of this agent use: regularly, and when it asks. */
final class UsageReports implements ChannelService {
  private final Host host;
  private final Map<String, TaskRun> tasks;
  private long sentNanos;

  UsageReports(Host host, Map<String, TaskRun> tasks) {
    this.host = host;
    this.tasks = tasks;
    this.sentNanos = host.nanoTime();
  }

  private List<TaskUsage> latest() {
    return tasks.values().stream().flatMap(task -> task.meter().latest().stream()).toList();
  }

  /** Sends the latest samples, if that is due and there are any. For one thread. */
  void push(@Nullable ManagerSocket manager) {
    if (manager != null && host.nanoTime() - sentNanos >= TaskUsage.Samples.PAUSE.toNanos()) {
      sentNanos = host.nanoTime();
      List<TaskUsage> samples = latest();
      if (!samples.isEmpty()) {
        manager.send(new TaskUsage.Samples(samples));
      }
    }
  }

  /** Returns what the ended task with this ARN has used. */
  Optional<TaskTotals> totals(String task) {
    return Optional.ofNullable(tasks.get(task)).flatMap(run -> run.meter().totals());
  }

  @Override
  public void serve(JsonNode request, MessageChannel channel)
      throws ChannelException, InterruptedException {
    for (TaskUsage each : latest()) {
      each.sendTo(channel);
    }
  }
}
