package dev.ordinal.agent;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.agent.runtime.RunningCommand;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.ChannelService;
import dev.ordinal.manager.channel.ExecMessage;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.protocol.ExecRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Runs the commands of {@code cluster exec}. Each lives only as long as its channel. */
final class ExecSessions implements ChannelService, AutoCloseable {
  /** Leaves most of the agent's channels to readers of logs. */
  static final int SESSIONS_MAX = 16;

  private static final Logger LOG = LoggerFactory.getLogger(ExecSessions.class);
  private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(2);

  private final Map<String, TaskRun> tasks;
  private final Semaphore free = new Semaphore(SESSIONS_MAX);
  private final Set<MessageChannel> channels = ConcurrentHashMap.newKeySet();

  /**
   * @param tasks of the agent, by ARN
   */
  ExecSessions(Map<String, TaskRun> tasks) {
    this.tasks = tasks;
  }

  @Override
  public void serve(JsonNode body, MessageChannel channel)
      throws IOException, InterruptedException {
    ExecRequest request = ChannelRequest.read(body, ExecRequest.class);
    TaskRun task = tasks.get(request.task());
    if (task == null) {
      throw new IOException("The task has ended, or its agent does not know it yet. Try again.");
    }
    if (!free.tryAcquire()) {
      throw new IOException(
          "The instance runs %d commands, its limit. End one of them.".formatted(SESSIONS_MAX));
    }
    channels.add(channel);
    RunningCommand command;
    try {
      command = task.execute(request);
    } catch (IOException | InterruptedException | RuntimeException e) {
      release(channel);
      throw e;
    }
    // Nobody interrupts this thread, so the command is killed however the session ends.
    channel.onClosed(() -> thread("exec end", () -> kill(command, channel)));
    String id = request.task().substring(request.task().lastIndexOf('/') + 1);
    String place = "container %s of task %s".formatted(request.container(), id);
    channel.send(new ExecMessage.Started(place).toBytes());
    thread("exec input", () -> feed(command, channel));
    int code = command.awaitExit(output -> channel.send(output.toBytes()));
    channel.send(new ExecMessage.Exit(code).toBytes());
  }

  /** Writing to a pipe would block the carrier of a virtual thread. */
  private static void thread(String name, Runnable work) {
    Thread.ofPlatform().daemon().name(name).start(work);
  }

  private static void feed(RunningCommand command, MessageChannel channel) {
    try {
      for (var bytes = channel.receive(); bytes.isPresent(); bytes = channel.receive()) {
        pass(ExecMessage.parse(bytes.get()), command);
      }
    } catch (EcsException malformed) {
      channel.fail(String.valueOf(malformed.getMessage()));
    } catch (ChannelException | InterruptedException ended) {
      LOG.atDebug().setCause(ended).log("the input of a command has ended");
    }
  }

  private static void pass(ExecMessage message, RunningCommand command)
      throws InterruptedException {
    try {
      switch (message) {
        case ExecMessage.Input(var bytes) -> command.write(bytes.toByteArray());
        case ExecMessage.InputEnd _ -> command.endInput();
        case ExecMessage.Resize(var size) -> command.resize(size);
        case ExecMessage.Challenge _,
            ExecMessage.Proof _,
            ExecMessage.Started _,
            ExecMessage.Output _,
            ExecMessage.ErrorOutput _,
            ExecMessage.Exit _ ->
            throw EcsException.client("A caller sends only input, and the size of its terminal.");
      }
    } catch (IOException closed) {
      LOG.atDebug().setCause(closed).log("a command has closed its input");
    }
  }

  private void kill(RunningCommand command, MessageChannel channel) {
    try {
      command.kill();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      release(channel);
    }
  }

  private void release(MessageChannel channel) {
    channels.remove(channel);
    free.release();
  }

  /** Ends all sessions, and waits briefly until their commands are killed. */
  @Override
  public void close() {
    channels.forEach(channel -> channel.fail("The agent is shutting down."));
    if (Uninterruptibles.tryAcquireUninterruptibly(free, SESSIONS_MAX, CLOSE_PATIENCE)) {
      free.release(SESSIONS_MAX);
    }
  }
}
