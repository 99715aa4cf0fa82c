package dev.ordinal.manager.cloudwatch;

import dev.ordinal.manager.model.EcsException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** DescribeLogGroups and DescribeLogStreams. A token is the key of the last item. */
record GroupCalls(LogGroups groups, long nowMillis) {
  private static final int ITEMS_MAX = 50;
  private static final String STANDARD = "STANDARD";

  record GroupsRequest(
      @Nullable String logGroupNamePrefix,
      @Nullable String logGroupNamePattern,
      @Nullable List<String> logGroupIdentifiers,
      @Nullable String logGroupClass,
      @Nullable String nextToken,
      @Nullable Integer limit) {
    boolean matches(String name) {
      return name.startsWith(Objects.requireNonNullElse(logGroupNamePrefix, ""))
          && name.contains(Objects.requireNonNullElse(logGroupNamePattern, ""))
          && (logGroupClass == null || logGroupClass.equals(STANDARD))
          && (logGroupIdentifiers == null
              || logGroupIdentifiers.stream()
                  .filter(Objects::nonNull)
                  .map(LogGroups::name)
                  .anyMatch(name::equals));
    }
  }

  record Group(
      String logGroupName,
      String arn,
      String logGroupArn,
      String logGroupClass,
      long creationTime,
      int metricFilterCount) {}

  record Groups(List<Group> logGroups, @Nullable String nextToken) {}

  Groups describeGroups(GroupsRequest request) {
    if (request.logGroupNamePrefix() != null && request.logGroupNamePattern() != null) {
      throw EcsException.invalid("logGroupNamePrefix and logGroupNamePattern exclude each other.");
    }
    int limit = LogRequests.limit(request.limit(), ITEMS_MAX);
    String after = Objects.requireNonNullElse(request.nextToken(), "");
    List<Group> found =
        groups.creationMillis().entrySet().stream()
            .filter(each -> request.matches(each.getKey()) && each.getKey().compareTo(after) > 0)
            .limit(limit + 1L)
            .map(each -> group(each.getKey(), each.getValue()))
            .toList();
    return found.size() > limit
        ? new Groups(found.subList(0, limit), found.get(limit - 1).logGroupName())
        : new Groups(found, null);
  }

  private Group group(String name, long creationMillis) {
    return new Group(name, groups.arn(name) + ":*", groups.arn(name), STANDARD, creationMillis, 0);
  }

  record StreamsRequest(
      @Nullable String logGroupName,
      @Nullable String logGroupIdentifier,
      @Nullable String logStreamNamePrefix,
      @Nullable String orderBy,
      @Nullable Boolean descending,
      @Nullable String nextToken,
      @Nullable Integer limit) {}

  /** The times of events are those of the task's start and end: agents are not asked. */
  record DescribedStream(
      String logStreamName,
      String arn,
      long creationTime,
      long firstEventTimestamp,
      long lastEventTimestamp,
      long lastIngestionTime,
      long storedBytes) {}

  record Streams(List<DescribedStream> logStreams, @Nullable String nextToken) {}

  Streams describeStreams(StreamsRequest request) {
    String group = groups.require(request.logGroupName(), request.logGroupIdentifier());
    int limit = LogRequests.limit(request.limit(), ITEMS_MAX);
    Function<LogGroups.LogStream, String> key = key(request);
    Comparator<String> order =
        Objects.equals(request.descending(), true)
            ? Comparator.reverseOrder()
            : Comparator.naturalOrder();
    String prefix = Objects.requireNonNullElse(request.logStreamNamePrefix(), "");
    String after = request.nextToken();
    List<Map.Entry<String, LogGroups.LogStream>> found =
        groups.streams(group, prefix, 0).stream()
            .map(stream -> Map.entry(key.apply(stream), stream))
            .filter(keyed -> after == null || order.compare(keyed.getKey(), after) > 0)
            .sorted(Map.Entry.comparingByKey(order))
            .limit(limit + 1L)
            .toList();
    return new Streams(
        found.stream().limit(limit).map(keyed -> described(group, keyed.getValue())).toList(),
        found.size() > limit ? found.get(limit - 1).getKey() : null);
  }

  private static Function<LogGroups.LogStream, String> key(StreamsRequest request) {
    String orderBy = Objects.requireNonNullElse(request.orderBy(), "LogStreamName");
    if (orderBy.equals("LogStreamName")) {
      return LogGroups.LogStream::name;
    } else if (!orderBy.equals("LastEventTime")) {
      throw EcsException.invalid("orderBy is LogStreamName or LastEventTime, not %s.", orderBy);
    } else if (request.logStreamNamePrefix() != null) {
      throw EcsException.invalid("Cannot order by LastEventTime with a logStreamNamePrefix.");
    }
    return stream ->
        "%019d/%019d/%s"
            .formatted(stream.endMillis(Long.MAX_VALUE), stream.createdMillis(), stream.name());
  }

  private DescribedStream described(String group, LogGroups.LogStream stream) {
    String arn = groups.arn(group) + ":log-stream:" + stream.name();
    long first = stream.createdMillis();
    long last = stream.endMillis(nowMillis);
    return new DescribedStream(stream.name(), arn, first, first, last, last, 0);
  }
}
