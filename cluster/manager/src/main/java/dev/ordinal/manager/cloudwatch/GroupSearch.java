package dev.ordinal.manager.cloudwatch;

import com.google.common.math.LongMath;
import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.logs.FilterPattern;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogSource;
import dev.ordinal.manager.logs.OutputRequest;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.output.AgentOutput;
import dev.ordinal.manager.output.AgentRound;
import dev.ordinal.manager.output.ContainerRef;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One call of FilterLogEvents. It reads the streams one after the other and keeps the earliest
 * matches, so it needs one channel and the memory of one page, however many streams there are.
 */
final class GroupSearch {
  private static final int NAMES_MAX = 100;

  /** After this much of one stream, the page ends, even if it is empty. */
  private static final long SCANNED_BYTES_MAX = 8 << 20;

  /** How far the clocks of an agent and a manager may differ before lines are missed. */
  private static final long SKEW_MILLIS = Duration.ofMinutes(1).toMillis();

  private final AgentRound agents;
  private final Request request;
  private final Predicate<String> pattern;
  private final int limit;
  private final EventKey after;
  private final OutputRequest.Range times;
  private final NavigableMap<EventKey, Match> matches = new TreeMap<>();
  private int bytes;

  /** The last key that this page covers; null: it covers all. */
  private @Nullable EventKey horizon;

  /** Says that this page lacks a stream which began on an earlier page; null: it lacks none. */
  private @Nullable Event gap;

  record Request(
      @Nullable String logGroupName,
      @Nullable String logGroupIdentifier,
      @Nullable List<String> logStreamNames,
      @Nullable String logStreamNamePrefix,
      @Nullable Long startTime,
      @Nullable Long endTime,
      @Nullable String filterPattern,
      @Nullable String nextToken,
      @Nullable Integer limit) {}

  record Event(
      String logStreamName, long timestamp, String message, long ingestionTime, String eventId) {}

  record Events(List<Event> events, List<String> searchedLogStreams, @Nullable String nextToken) {}

  private record Match(String stream, String message) {}

  GroupSearch(AgentChannels agents, Request request) {
    List<String> names = request.logStreamNames();
    if (names != null && (request.logStreamNamePrefix() != null || names.size() > NAMES_MAX)) {
      throw EcsException.invalid(
          "Give up to %d logStreamNames or a logStreamNamePrefix, not both.", NAMES_MAX);
    }
    this.agents = new AgentRound(agents);
    this.request = request;
    this.pattern = FilterPattern.parse(Objects.requireNonNullElse(request.filterPattern(), ""));
    this.limit = LogRequests.limit(request.limit(), LogRequests.EVENTS_MAX);
    this.after = request.nextToken() == null ? EventKey.FIRST : EventKey.parse(request.nextToken());
    OutputRequest.Range asked = LogRequests.times(request.startTime(), request.endTime());
    // Unlike that of GetLogEvents, this endTime is inclusive.
    this.times =
        new OutputRequest.Range(
            Math.max(asked.from(), after.time().toEpochMilli()),
            LongMath.saturatedAdd(asked.until(), 1));
  }

  Events run(LogGroups groups) throws InterruptedException {
    String group = groups.require(request.logGroupName(), request.logGroupIdentifier());
    List<LogGroups.LogStream> streams =
        asked(groups, group)
            .filter(stream -> stream.endMillis(Long.MAX_VALUE) >= times.from() - SKEW_MILLIS)
            .sorted(Comparator.comparingLong(LogGroups.LogStream::createdMillis))
            .toList();
    agents.skipSilent(streams.stream().map(each -> each.container().task()).toList());
    for (LogGroups.LogStream stream : streams) {
      long until = horizon == null ? times.until() : horizon.time().toEpochMilli();
      if (stream.createdMillis() - SKEW_MILLIS <= until) {
        search(stream);
      }
    }
    if (gap != null && matches.size() == limit && limit > 1) {
      endPageAt(Objects.requireNonNull(matches.lowerKey(matches.lastKey())));
    }
    return new Events(
        Stream.concat(
                Stream.ofNullable(gap),
                matches.entrySet().stream().map(each -> event(each.getKey(), each.getValue())))
            .toList(),
        List.of(),
        horizon == null ? null : horizon.token());
  }

  private Stream<LogGroups.LogStream> asked(LogGroups groups, String group) {
    List<String> names = request.logStreamNames();
    String prefix = Objects.requireNonNullElse(request.logStreamNamePrefix(), "");
    return names == null
        ? groups.streams(group, prefix, times.from() - SKEW_MILLIS).stream()
        : names.stream().distinct().flatMap(name -> groups.stream(group, name).stream());
  }

  private void search(LogGroups.LogStream stream) throws InterruptedException {
    ContainerRef container = stream.container();
    long id = EventKey.stream(container);
    OutputRequest asked = container.request(times, OutputRequest.Range.ALL, null);
    try (AgentOutput output = agents.open(container.task(), asked)) {
      long scanned = 0;
      for (Optional<LogEntry> next = output.next(); next.isPresent(); next = output.next()) {
        LogEntry entry = next.get();
        EventKey key =
            entry.position() == 0
                ? keyOfNotice(stream)
                : new EventKey(entry.time(), id, entry.position());
        if (!offer(key, stream, entry)) {
          return;
        }
        scanned += key.compareTo(after) > 0 ? entry.bytes().length : 0;
        if (scanned > SCANNED_BYTES_MAX) {
          endPageAt(key);
          return;
        }
      }
    } catch (ChannelException unavailable) {
      LogEntry notice = container.notice(Instant.EPOCH, unavailable.getMessage());
      EventKey key = keyOfNotice(stream);
      if (key.compareTo(after) > 0) {
        boolean _ = offer(key, stream, notice);
      } else {
        EventKey here = new EventKey(after.time(), id, 0);
        gap = event(here, new Match(stream.name(), LogRequests.message(notice)));
      }
    }
  }

  /** A notice about a whole stream stands at its beginning, so that one page has it. */
  private EventKey keyOfNotice(LogGroups.LogStream stream) {
    long start = Objects.requireNonNullElse(request.startTime(), 0L);
    long millis = Math.min(Math.max(stream.createdMillis(), start), System.currentTimeMillis());
    return new EventKey(Instant.ofEpochMilli(millis), EventKey.stream(stream.container()), 0);
  }

  /** Notices pass every pattern. Returns false if the key is beyond this page. */
  private boolean offer(EventKey key, LogGroups.LogStream stream, LogEntry entry) {
    if (horizon != null && key.compareTo(horizon) > 0) {
      return false;
    }
    String message = LogRequests.message(entry);
    if (key.compareTo(after) > 0 && (entry.source() == LogSource.NOTICE || pattern.test(message))) {
      matches.put(key, new Match(stream.name(), message));
      bytes += message.length();
      while (matches.size() > limit || bytes > LogRequests.PAGE_BYTES_MAX) {
        endPageAt(Objects.requireNonNull(matches.lowerKey(matches.lastKey())));
      }
    }
    return true;
  }

  private void endPageAt(EventKey last) {
    horizon = horizon == null || last.compareTo(horizon) < 0 ? last : horizon;
    Map<EventKey, Match> later = matches.tailMap(horizon, false);
    later.values().forEach(match -> bytes -= match.message().length());
    later.clear();
  }

  private static Event event(EventKey key, Match match) {
    long millis = key.time().toEpochMilli();
    return new Event(match.stream(), millis, match.message(), millis, key.token());
  }
}
