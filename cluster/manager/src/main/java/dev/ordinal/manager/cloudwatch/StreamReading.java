package dev.ordinal.manager.cloudwatch;

import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.OutputRequest;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.output.AgentOutput;
import dev.ordinal.manager.output.ContainerRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** GetLogEvents. A token is a direction and a position in the stream. */
record StreamReading(LogGroups groups, AgentChannels agents) {
  private static final Pattern TOKEN = Pattern.compile("([fb])/(\\d{1,18})");

  record Request(
      @Nullable String logGroupName,
      @Nullable String logGroupIdentifier,
      String logStreamName,
      @Nullable Long startTime,
      @Nullable Long endTime,
      @Nullable String nextToken,
      @Nullable Integer limit,
      @Nullable Boolean startFromHead) {
    Request {
      Objects.requireNonNull(logStreamName, "logStreamName");
    }
  }

  record Event(long timestamp, String message, long ingestionTime) {}

  /** At an end of the stream, the token is the one of the request. */
  record Events(List<Event> events, String nextForwardToken, String nextBackwardToken) {}

  Events get(Request request) throws InterruptedException {
    String group =
        groups.require(
            request.logGroupName(), request.logGroupIdentifier(), request.logStreamName());
    ContainerRef container =
        groups.stream(group, request.logStreamName())
            .orElseThrow(() ->
                new EcsException(
                    EcsException.Kind.RESOURCE_NOT_FOUND,
                    "The specified log stream does not exist."))
            .container();
    int limit = LogRequests.limit(request.limit(), LogRequests.EVENTS_MAX);
    OutputRequest asked = translate(request, container, limit);
    try (AgentOutput output = AgentOutput.open(agents, container.task(), asked)) {
      return page(output, asked, limit);
    } catch (ChannelException unavailable) {
      // SDKs would retry an error of the server, and hide the reason for that long.
      throw EcsException.client("%s", unavailable.getMessage());
    }
  }

  private static OutputRequest translate(Request request, ContainerRef container, int limit) {
    String first = Objects.equals(request.startFromHead(), true) ? "f/0" : "b/" + "9".repeat(18);
    Matcher token = TOKEN.matcher(Objects.requireNonNullElse(request.nextToken(), first));
    if (!token.matches()) {
      throw LogRequests.invalidToken();
    }
    long position = Long.parseLong(token.group(2));
    OutputRequest.Range times = LogRequests.times(request.startTime(), request.endTime());
    OutputRequest asked =
        token.group(1).equals("f")
            ? container.request(times, OutputRequest.Range.startingAt(position), null)
            : container.request(
                times,
                new OutputRequest.Range(0, position),
                new OutputRequest.Tail(limit, LogRequests.PAGE_BYTES_MAX));
    return request.nextToken() == null ? asked : asked.withoutNoticeOfLoss();
  }

  /**
   * A page that was read backwards is taken whole, even if long lines or a notice make it exceed
   * the limit: neither token would lead to the rest.
   */
  private static Events page(AgentOutput output, OutputRequest asked, int limit)
      throws ChannelException, InterruptedException {
    List<Event> events = new ArrayList<>();
    int bytes = 0;
    while (asked.tail() != null || (events.size() < limit && bytes < LogRequests.PAGE_BYTES_MAX)) {
      Optional<LogEntry> entry = output.next();
      if (entry.isEmpty()) {
        break;
      }
      long millis = entry.get().time().toEpochMilli();
      events.add(new Event(millis, LogRequests.message(entry.get()), millis));
      bytes += entry.get().bytes().length;
    }
    long start = Math.min(output.start(), asked.positions().until());
    return new Events(events, "f/" + output.position(), "b/" + start);
  }
}
