package dev.ordinal.agent.output;

import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.ChannelService;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogSource;
import dev.ordinal.manager.logs.LogWriter;
import dev.ordinal.manager.logs.OutputRequest;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Answers an {@link OutputRequest}, as fast as the manager reads. */
public record OutputService(TaskOutput output) implements ChannelService {
  private static final String MISSING =
      "The agent has no output of this container: it was deleted to stay within --log-total-max.";

  @Override
  public void serve(JsonNode body, MessageChannel channel)
      throws IOException, InterruptedException {
    OutputRequest request = ChannelRequest.read(body, OutputRequest.class);
    LogWriter out = new LogWriter(channel);
    Optional<ReadableLog> log = output.find(request.task(), request.container());
    if (log.isPresent()) {
      send(log.get(), request, out, channel);
    } else if (request.hasRun() && request.positions().from() == 0) {
      out.write(LogEntry.notice(request.task(), request.container(), Instant.now(), MISSING));
    }
    out.flush();
  }

  private static void send(
      ReadableLog log, OutputRequest request, LogWriter out, MessageChannel channel)
      throws IOException, InterruptedException {
    long until = Math.min(request.positions().until(), log.positionAt(request.millis().until()));
    long position = Math.max(request.positions().from(), log.positionAt(request.millis().from()));
    if (request.tail() != null) {
      position = Math.max(position, log.startOfLast(request.tail(), until));
    }
    out.write(mark(request, position));
    position = copy(log, position, until, out);
    while (request.follow() && channel.isOpen()) {
      out.flush();
      if (!log.awaitMore(position)) {
        break;
      }
      position = copy(log, position, log.end(), out);
    }
    Optional<LogEntry> loss = log.pendingLoss();
    if (loss.isPresent() && position >= log.end()) {
      out.write(loss.get());
    }
    out.write(mark(request, position));
  }

  /** Sends the entries between two positions, and returns the position reached. */
  private static long copy(ReadableLog log, long from, long until, LogWriter out)
      throws IOException, InterruptedException {
    long position = from;
    while (position < until) {
      List<LogEntry> entries = log.read(position);
      if (entries.isEmpty()) {
        return until;
      }
      for (LogEntry entry : entries) {
        if (position < until) {
          out.write(entry);
          position = entry.position();
        }
      }
    }
    return position;
  }

  private static LogEntry mark(OutputRequest request, long position) {
    return new LogEntry(
        request.task(),
        request.container(),
        LogSource.NOTICE,
        Instant.EPOCH,
        position,
        new byte[0]);
  }
}
