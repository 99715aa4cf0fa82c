package dev.ordinal.agent.runtime;

import dev.ordinal.manager.channel.ExecMessage;
import dev.ordinal.manager.protocol.TerminalSize;
import java.io.IOException;

/**
 * A further command in a running container. One thread feeds it while another copies its output.
 */
public interface RunningCommand {
  /** Takes {@link ExecMessage.Output} and {@link ExecMessage.ErrorOutput}, from any thread. */
  interface Sink {
    void accept(ExecMessage output) throws IOException, InterruptedException;
  }

  /** Writes to its standard input. Waits while it does not read. */
  void write(byte[] input) throws IOException;

  /** Ends its standard input. A terminal gets Ctrl-D. */
  void endInput() throws IOException;

  /** Does nothing if it has no terminal. */
  void resize(TerminalSize size) throws InterruptedException;

  /** Copies all output as fast as {@code sink} takes it, and returns the exit code. */
  int awaitExit(Sink sink) throws IOException, InterruptedException;

  /** Kills the command and what it has started, and frees its resources. May be repeated. */
  void kill() throws InterruptedException;
}
