package dev.ordinal.manager.exec;

import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ExecMessage;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.model.EcsException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies one session between its caller and its agent, while the caller keeps its right. */
final class ExecRelay {
  private static final Logger LOG = LoggerFactory.getLogger(ExecRelay.class);
  private static final Duration CHECK_PAUSE = Duration.ofSeconds(1);

  private final Runnable requireRight;
  private final MessageChannel caller;
  private final MessageChannel agent;
  private volatile @Nullable String revocation;

  ExecRelay(Runnable requireRight, MessageChannel caller, MessageChannel agent) {
    this.requireRight = requireRight;
    this.caller = caller;
    this.agent = agent;
  }

  /**
   * Returns the command's exit code.
   *
   * @throws ChannelException if the session ends without one, saying why
   */
  int run() throws ChannelException, InterruptedException {
    caller.onClosed(agent::close);
    Thread.ofVirtual().name("exec input").start(this::copyInput);
    Thread.ofVirtual().name("exec right").start(this::watchRight);
    try {
      for (var message = agent.receive(); message.isPresent(); message = agent.receive()) {
        caller.send(message.get());
        if (ExecMessage.parse(message.get()) instanceof ExecMessage.Exit(int code)) {
          return code;
        }
      }
    } catch (ChannelException failed) {
      if (caller.isOpen()) {
        throw failed;
      }
    }
    String other = caller.isOpen() ? "The agent has ended the session." : "The caller has left.";
    throw new ChannelException(Objects.requireNonNullElse(revocation, other));
  }

  private void copyInput() {
    try {
      for (var message = caller.receive(); message.isPresent(); message = caller.receive()) {
        agent.send(message.get());
      }
    } catch (ChannelException | InterruptedException ended) {
      LOG.atDebug().setCause(ended).log("the input of a session has ended");
    }
  }

  private void watchRight() {
    try {
      while (agent.isOpen()) {
        requireRight.run();
        Thread.sleep(CHECK_PAUSE);
      }
    } catch (EcsException refusal) {
      String reason = String.valueOf(refusal.getMessage());
      revocation = reason;
      caller.fail(reason);
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }
}
