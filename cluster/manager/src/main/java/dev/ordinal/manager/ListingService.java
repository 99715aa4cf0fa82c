package dev.ordinal.manager;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.agents.Caller;
import dev.ordinal.manager.agents.CallerService;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.inspect.InstanceSummary;
import dev.ordinal.manager.inspect.Matches;
import dev.ordinal.manager.inspect.ServiceSummary;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.inspect.TaskSummary;
import dev.ordinal.manager.json.Times;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Sends a listing that is too long for an answer of the API, one row a message, and all from one
 * state. An empty message follows the last row, so that a caller notices a lost manager.
 */
record ListingService(ApiContext site) implements CallerService {
  static final String KIND = "listing";

  /** Names a listing as the API does. The limit of its query does not count. */
  record Request(String operation, Object query) {}

  @Override
  public void serve(Caller caller, JsonNode request, MessageChannel channel)
      throws ChannelException, InterruptedException {
    Iterator<?> rows =
        find(caller, request.path("operation").asString(""), request.path("query"))
            .all()
            .iterator();
    while (rows.hasNext()) {
      channel.send(Times.SECONDS.mapper().writeValueAsBytes(rows.next()));
    }
    channel.send(new byte[0]);
  }

  private Matches<?> find(Caller caller, String operation, JsonNode query) throws ChannelException {
    return switch (operation) {
      case TaskSummary.OPERATION -> {
        TaskSummary.Query asked = ChannelRequest.read(query, TaskSummary.Query.class);
        yield TaskSummary.find(inspector(caller, asked.cluster(), asked.name()), asked);
      }
      case ServiceSummary.OPERATION -> {
        ServiceSummary.Query asked = ChannelRequest.read(query, ServiceSummary.Query.class);
        yield ServiceSummary.find(inspector(caller, asked.cluster(), null), asked);
      }
      case InstanceSummary.OPERATION -> {
        InstanceSummary.Query asked = ChannelRequest.read(query, InstanceSummary.Query.class);
        yield InstanceSummary.find(inspector(caller, asked.cluster(), null), asked);
      }
      default -> throw new ChannelException("This manager has no such listing; upgrade it.");
    };
  }

  private Inspector inspector(Caller caller, @Nullable String cluster, @Nullable String name) {
    caller.require(ClusterRight.READ_CLUSTER, TaskSelection.clusterOf(cluster, name));
    return new Inspector(site.store().current(), site.now());
  }
}
