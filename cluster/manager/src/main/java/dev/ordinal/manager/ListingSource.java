package dev.ordinal.manager;

import dev.ordinal.manager.agents.Caller;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.metrics.UsageService;
import dev.ordinal.manager.remote.RemoteCluster;
import dev.ordinal.terminal.Screen;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Gives a {@link TableVerb} its rows, in the caller's process or in a manager. */
sealed interface ListingSource {
  /** Calls an operation of the API that only reads. */
  JsonNode call(String operation, Object query) throws InterruptedException;

  /** Returns what tasks use, by their IDs. */
  Map<String, TaskUsage> usage(TaskUsage.Query query) throws ChannelException, InterruptedException;

  /** Returns the width of the caller's terminal. */
  int columns();

  /** Asks a manager over the network. */
  record AtCaller(RemoteCluster cluster) implements ListingSource {
    @Override
    public JsonNode call(String operation, Object query) throws InterruptedException {
      return cluster.call(operation, query, JsonNode.class);
    }

    @Override
    public Map<String, TaskUsage> usage(TaskUsage.Query query)
        throws ChannelException, InterruptedException {
      return TaskUsage.ask(cluster.channels(), query);
    }

    @Override
    public int columns() {
      return Screen.columns();
    }
  }

  /** Asks the same services of this manager, with the rights of the caller. */
  record InManager(EcsApi api, UsageService agents, Caller caller, int columns)
      implements ListingSource {
    @Override
    public JsonNode call(String operation, Object query) {
      JsonMapper mapper = Times.SECONDS.mapper();
      // A listing creates nothing and names no endpoint.
      ApiRequest request = new ApiRequest("", "", 0, caller.rights().get());
      return mapper.readTree(api.answer(operation, mapper.writeValueAsString(query), request));
    }

    @Override
    public Map<String, TaskUsage> usage(TaskUsage.Query query) throws InterruptedException {
      return agents.answer(caller, query).stream()
          .collect(Collectors.toMap(TaskUsage::task, each -> each));
    }
  }
}
