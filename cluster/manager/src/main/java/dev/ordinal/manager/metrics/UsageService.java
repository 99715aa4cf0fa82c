package dev.ordinal.manager.metrics;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.agents.Caller;
import dev.ordinal.manager.agents.CallerService;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Asks agents what their tasks use. */
public record UsageService(ClusterStore store, AgentChannels agents) implements CallerService {
  /** Leaves most of the manager's channels to logs and shells. */
  private static final int AT_ONCE_MAX = 32;

  @Override
  public void serve(Caller caller, JsonNode request, MessageChannel channel)
      throws ChannelException, InterruptedException {
    for (TaskUsage usage : answer(caller, ChannelRequest.read(request, TaskUsage.Query.class))) {
      usage.sendTo(channel);
    }
  }

  /** Measures the tasks, if the caller may read their cluster. */
  public Collection<TaskUsage> answer(Caller caller, TaskUsage.Query query)
      throws InterruptedException {
    String cluster = Cluster.nameIn(query.cluster());
    caller.require(ClusterRight.READ_CLUSTER, cluster);
    Catalog seen = store.latest();
    return measure(
            query.tasks().stream()
                .flatMap(id -> seen.task(cluster, id).stream())
                .map(Versioned::value)
                .toList())
        .values();
  }

  /** By task ARN. It leaves out the tasks of agents that are away, slow or too old. */
  Map<String, TaskUsage> measure(List<Task> tasks) throws InterruptedException {
    List<Callable<Map<String, TaskUsage>>> questions = new ArrayList<>();
    tasks.stream()
        .filter(Task::isRunning)
        .collect(Collectors.groupingBy(Task::containerInstanceArn))
        .values()
        .forEach(there -> questions.add(() -> ask(there)));
    Map<String, TaskUsage> found = new HashMap<>();
    try (ExecutorService threads =
        Executors.newFixedThreadPool(AT_ONCE_MAX, Thread.ofVirtual().factory())) {
      threads.invokeAll(questions, TaskUsage.PATIENCE.toMillis(), TimeUnit.MILLISECONDS).stream()
          .filter(answer -> answer.state() == Future.State.SUCCESS)
          .forEach(answer -> found.putAll(answer.resultNow()));
    }
    return found;
  }

  /** An agent is believed only about its own tasks. */
  private Map<String, TaskUsage> ask(List<Task> there)
      throws ChannelException, InterruptedException {
    Task first = there.getFirst();
    Map<String, String> arns = new HashMap<>();
    there.forEach(task -> arns.put(task.id(), task.taskArn()));
    try (MessageChannel channel =
        agents.open(first.clusterName(), first.instanceId(), TaskUsage.KIND, Map.of())) {
      return TaskUsage.read(channel, arns::containsKey).values().stream()
          .collect(Collectors.toMap(each -> arns.get(each.task()), each -> each));
    }
  }
}
