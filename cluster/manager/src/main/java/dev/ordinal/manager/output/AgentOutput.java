package dev.ordinal.manager.output;

import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.logs.LogReader;
import dev.ordinal.manager.logs.OutputRequest;
import dev.ordinal.manager.model.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The answer of an agent to one {@link OutputRequest}. One thread reads, and any may close. */
public final class AgentOutput implements AutoCloseable {
  /** An agent can be silent for a while before its connection counts as lost. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /** About what an entry takes besides its bytes. */
  static final int ENTRY_BYTES = 64;

  private final MessageChannel channel;
  private final LogReader reader;
  private final String instance;
  private final boolean follows;
  private final Map<String, ChannelException> unreachable;
  private OptionalLong start = OptionalLong.empty();
  private long position;

  private AgentOutput(
      MessageChannel channel,
      String instance,
      OutputRequest request,
      Map<String, ChannelException> unreachable) {
    this.unreachable = unreachable;
    this.channel = channel;
    this.reader = new LogReader(channel);
    this.instance = instance;
    this.follows = request.follow();
    this.position = request.positions().from();
  }

  /** Sends {@code request} to the agent of a task. */
  public static AgentOutput open(AgentChannels agents, Task task, OutputRequest request)
      throws ChannelException, InterruptedException {
    return new AgentRound(agents).open(task, request);
  }

  /**
   * @param unreachable the failures of agents by instance, shared within an {@link AgentRound}
   */
  static AgentOutput open(
      AgentChannels agents,
      Task task,
      OutputRequest request,
      Map<String, ChannelException> unreachable)
      throws ChannelException, InterruptedException {
    MessageChannel channel =
        agents.open(task.clusterName(), task.instanceId(), LogQuery.KIND, request);
    return new AgentOutput(channel, task.instanceId(), request, unreachable);
  }

  /** The next entry; empty: there are no more. */
  public Optional<LogEntry> next() throws ChannelException, InterruptedException {
    Optional<LogEntry> entry = read();
    while (entry.isPresent() && isMark(entry.get())) {
      entry = read();
    }
    return entry;
  }

  /** The next entry and those that have arrived with it; none: there are no more. */
  List<LogEntry> nextBatch() throws ChannelException, InterruptedException {
    List<LogEntry> batch = new ArrayList<>();
    for (int bytes = 0; bytes < MessageChannel.MESSAGE_BYTES_MAX; ) {
      if (!batch.isEmpty() && !reader.isReady()) {
        break;
      }
      Optional<LogEntry> entry = read();
      if (entry.isEmpty()) {
        break;
      } else if (!isMark(entry.get())) {
        batch.add(entry.get());
        bytes += entry.get().bytes().length + ENTRY_BYTES;
      }
    }
    return batch;
  }

  private Optional<LogEntry> read() throws ChannelException, InterruptedException {
    Duration patience = unreachable.containsKey(instance) ? Duration.ZERO : PATIENCE;
    if (!follows && !reader.isReady() && !channel.await(patience)) {
      String why =
          "The agent of instance %s has not answered for %d s."
              .formatted(instance, PATIENCE.toSeconds());
      throw unreachable.computeIfAbsent(instance, _ -> new ChannelException(why));
    }
    Optional<LogEntry> entry = reader.next();
    entry.ifPresent(read -> position = Math.max(position, read.position()));
    if (start.isEmpty()) {
      start = OptionalLong.of(position);
    }
    return entry;
  }

  private static boolean isMark(LogEntry entry) {
    return entry.bytes().length == 0;
  }

  /** The position at which the answer began; valid after the first {@link #next}. */
  public long start() {
    return start.orElse(position);
  }

  /** The position from which a later request continues. */
  public long position() {
    return position;
  }

  @Override
  public void close() {
    channel.close();
  }
}
