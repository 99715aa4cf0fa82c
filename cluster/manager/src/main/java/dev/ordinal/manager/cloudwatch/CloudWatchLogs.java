package dev.ordinal.manager.cloudwatch;

import com.google.common.base.CaseFormat;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.json.WireJson;
import dev.ordinal.manager.model.EcsException;
import java.util.Map;
import java.util.stream.Stream;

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
    return switch (named(operation)) {
      case DESCRIBE_LOG_GROUPS ->
          calls.describeGroups(JSON.read(body, GroupCalls.GroupsRequest.class));
      case DESCRIBE_LOG_STREAMS ->
          calls.describeStreams(JSON.read(body, GroupCalls.StreamsRequest.class));
      case GET_LOG_EVENTS ->
          new StreamReading(groups, agents).get(JSON.read(body, StreamReading.Request.class));
      case FILTER_LOG_EVENTS ->
          new GroupSearch(agents, JSON.read(body, GroupSearch.Request.class)).run(groups);
      case CREATE_LOG_GROUP, PUT_RETENTION_POLICY -> {
        // Programs call these before they run a task. Groups need no creation, and agents rotate.
        rights.requireSomeWork();
        yield Map.of();
      }
    };
  }

  private static Operation named(String name) {
    return Stream.of(Operation.values())
        .filter(each -> each.wireName().equals(name))
        .findAny()
        .orElseThrow(() ->
            new EcsException(
                EcsException.Kind.UNKNOWN_OPERATION,
                "Ordinal does not offer %s. Of CloudWatch Logs it has DescribeLogGroups,"
                    + " DescribeLogStreams, GetLogEvents and FilterLogEvents. A log group exists as"
                    + " soon as a task definition names it.",
                name));
  }

  /** The operations that are served. */
  public enum Operation {
    DESCRIBE_LOG_GROUPS,
    DESCRIBE_LOG_STREAMS,
    GET_LOG_EVENTS,
    FILTER_LOG_EVENTS,
    CREATE_LOG_GROUP,
    PUT_RETENTION_POLICY;

    public String wireName() {
      return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name());
    }
  }
}
