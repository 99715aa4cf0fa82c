package dev.ordinal.manager.output;

import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.logs.OutputRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;

/** Merges what some containers have written so far, by time. */
final class LogHistory implements AutoCloseable {
  private final AgentRound agents;
  private final Map<ContainerRef, AgentOutput> outputs = new LinkedHashMap<>();
  private final Map<ContainerRef, String> failures = new LinkedHashMap<>();
  private final Queue<Head> heads =
      new PriorityQueue<>(
          Comparator.comparing((Head head) -> head.entry().time()).thenComparingInt(Head::rank));

  /** The next entry of a container. */
  private record Head(LogEntry entry, int rank, ContainerRef container, AgentOutput output) {}

  LogHistory(AgentChannels agents) {
    this.agents = new AgentRound(agents);
  }

  /** The request for the history of one container. */
  static OutputRequest request(ContainerRef container, LogQuery query) {
    Integer lines = query.tail();
    return container.request(
        OutputRequest.Range.startingAt(query.sinceMillis()),
        OutputRequest.Range.ALL,
        lines == null ? null : new OutputRequest.Tail(lines, Long.MAX_VALUE));
  }

  /** Sends the merged entries. A container that cannot be read is noted in {@link #failures}. */
  void send(List<ContainerRef> containers, LogQuery query, CallerOutput out)
      throws ChannelException, InterruptedException {
    agents.skipSilent(containers.stream().map(ContainerRef::task).toList());
    for (ContainerRef container : containers) {
      try {
        outputs.put(container, agents.open(container.task(), request(container, query)));
      } catch (ChannelException e) {
        failures.put(container, String.valueOf(e.getMessage()));
      }
    }
    int rank = 0;
    for (Map.Entry<ContainerRef, AgentOutput> each : outputs.entrySet()) {
      advance(rank++, each.getKey(), each.getValue());
    }
    List<LogEntry> batch = new ArrayList<>();
    int bytes = 0;
    for (Head head = heads.poll(); head != null; head = heads.poll()) {
      batch.add(head.entry());
      bytes += head.entry().bytes().length + AgentOutput.ENTRY_BYTES;
      if (bytes >= MessageChannel.MESSAGE_BYTES_MAX / 2) {
        out.send(batch);
        batch.clear();
        bytes = 0;
      }
      advance(head.rank(), head.container(), head.output());
    }
    out.send(batch);
  }

  private void advance(int rank, ContainerRef container, AgentOutput output)
      throws InterruptedException {
    try {
      output.next().ifPresent(entry -> heads.add(new Head(entry, rank, container, output)));
    } catch (ChannelException e) {
      failures.put(container, String.valueOf(e.getMessage()));
    }
  }

  /** Why containers could not be read to their end. */
  Map<ContainerRef, String> failures() {
    return failures;
  }

  /** Where the output of a container goes on; empty: its agent has not answered. */
  OptionalLong position(ContainerRef container) {
    AgentOutput output = outputs.get(container);
    return output == null || (failures.containsKey(container) && output.position() == 0)
        ? OptionalLong.empty()
        : OptionalLong.of(output.position());
  }

  @Override
  public void close() {
    outputs.values().forEach(AgentOutput::close);
  }
}
