package dev.ordinal.manager.cloudwatch;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.json.WireJson;
import dev.ordinal.manager.model.EcsException;
import java.util.Map;

/**
 * Answers the operations of CloudWatch Logs that read, and two without effect. All others are
 * refused by name.
 */
public record CloudWatchLogs(ApiContext site, AgentChannels agents) {
  /** How the header X-Amz-Target begins. */
  public static final String TARGET = "Logs_20140328.";

  private static final WireJson JSON =
      new WireJson(
          Times.MILLIS, why -> new EcsException(EcsException.Kind.SERIALIZATION, "%s", why));

  /**
   * Returns the answer in JSON.
   *
   * @throws EcsException if the request is refused
   */
  public String answer(String operation, String body, Rights rights) {
    rights.requireSome(ClusterRight.READ_CLUSTER);
    try {
      return JSON.write(perform(operation, body, rights));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EcsException(EcsException.Kind.SERVER, "The manager is shutting down.");
    }
  }

  private Object perform(String operation, String body, Rights rights) throws InterruptedException {
    LogGroups groups = new LogGroups(site.store().current(), site.realm(), rights);
    GroupCalls calls = new GroupCalls(groups, site.now().millis());
    return switch (operation) {
      case "DescribeLogGroups" ->
          calls.describeGroups(JSON.read(body, GroupCalls.GroupsRequest.class));
      case "DescribeLogStreams" ->
          calls.describeStreams(JSON.read(body, GroupCalls.StreamsRequest.class));
      case "GetLogEvents" ->
          new StreamReading(groups, agents).get(JSON.read(body, StreamReading.Request.class));
      case "FilterLogEvents" ->
          new GroupSearch(agents, JSON.read(body, GroupSearch.Request.class)).run(groups);
      case "CreateLogGroup", "PutRetentionPolicy" -> {
        // Programs call these before they run a task. Groups need no creation, and agents rotate.
        rights.requireSome(ClusterRight.WRITE_CLUSTER);
        yield Map.of();
      }
      default ->
          throw new EcsException(
              EcsException.Kind.UNKNOWN_OPERATION,
              "Ordinal does not offer %s. Of CloudWatch Logs it has DescribeLogGroups,"
                  + " DescribeLogStreams, GetLogEvents and FilterLogEvents. A log group exists as"
                  + " soon as a task definition names it.",
              operation);
    };
  }
}
