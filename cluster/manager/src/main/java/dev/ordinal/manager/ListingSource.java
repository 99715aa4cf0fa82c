package dev.ordinal.manager;

import dev.ordinal.manager.agents.Caller;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.metrics.UsageService;
import dev.ordinal.manager.remote.RemoteCluster;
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

  /** Opens a channel to a {@link ListingService}. */
  MessageChannel open(ListingService.Request request) throws ChannelException, InterruptedException;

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
    public MessageChannel open(ListingService.Request request)
        throws ChannelException, InterruptedException {
      return cluster.channels().open(ListingService.KIND, request);
    }
  }

  /** Asks the same services of this manager, with the rights of the caller. */
  record InManager(EcsApi api, UsageService agents, Caller caller) implements ListingSource {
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

    /** The manager would have to hold the whole text. The caller then runs the verb itself. */
    @Override
    public MessageChannel open(ListingService.Request request) throws ChannelException {
      throw new ChannelException("The listing is too long to be formatted in a manager.");
    }
  }
}
