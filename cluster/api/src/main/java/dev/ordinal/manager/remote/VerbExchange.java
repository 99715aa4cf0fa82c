package dev.ordinal.manager.remote;

import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.program.UnknownEffectException;
import dev.ordinal.terminal.InterruptHook;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** The caller's side of one {@link VerbCall}, which may take several connections. */
final class VerbExchange {
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** So a repeatable verb outlasts about five minutes without a manager. */
  private static final int RECONNECTS_MAX = 150;

  private final String verb;
  private final boolean mayWrite;
  private final PrintWriter out;
  private final PrintWriter err;
  private final List<String> givenWords;
  private final long beganNanos = System.nanoTime();
  private List<String> words;
  private boolean wasAccepted;
  private int reconnectsLeft;

  VerbExchange(String verb, List<String> words, PrintWriter out, PrintWriter err) {
    this.verb = verb;
    this.givenWords = words;
    this.words = words;
    this.mayWrite = CommandCall.mayWrite(verb, words);
    this.out = out;
    this.err = err;
  }

  /**
   * Sends the input, prints what the verb says, and returns its exit code.
   *
   * @throws ChannelException if the channel has failed, and nothing has changed
   * @throws UnknownEffectException if something may have changed
   */
  int run(MessageChannel channel, byte[] input, boolean isRepeatable)
      throws ChannelException, InterruptedException {
    for (int from = 0; from < input.length; from += MessageChannel.MESSAGE_BYTES_MAX) {
      int until = Math.min(input.length, from + MessageChannel.MESSAGE_BYTES_MAX);
      channel.send(Arrays.copyOfRange(input, from, until));
    }
    boolean isSent = channel.isOpen();
    try (var _ = new InterruptHook(verb, mayWrite, err, channel::close)) {
      channel.finish();
      byte[] _ = next(channel);
      wasAccepted = true;
      reconnectsLeft = isRepeatable ? RECONNECTS_MAX : 0;
      return print(channel);
    } catch (ChannelException failure) {
      // The acceptance may have been lost with the connection.
      if (mayWrite && (wasAccepted || (isSent && channel.isLost()))) {
        throw new UnknownEffectException(failure);
      }
      throw failure;
    }
  }

  /** The arguments for the next connection. */
  List<String> words() {
    return words;
  }

  boolean wasAccepted() {
    return wasAccepted;
  }

  /** Waits before the next connection, or throws if the verb gets no other. */
  void pauseOrFail(ChannelException failure) throws InterruptedException {
    if (reconnectsLeft == 0) {
      throw unavailable(failure);
    }
    reconnectsLeft--;
    Thread.sleep(PAUSE);
    Duration elapsed = Duration.ofNanos(System.nanoTime() - beganNanos);
    words = TimeoutOption.shortened(givenWords, elapsed).orElseThrow(() -> unavailable(failure));
  }

  private static EcsException unavailable(ChannelException failure) {
    return new EcsException(EcsException.Kind.SERVER, "%s", failure.getMessage());
  }

  private int print(MessageChannel channel) throws ChannelException, InterruptedException {
    while (true) {
      byte[] message = next(channel);
      String text = new String(message, 1, message.length - 1, StandardCharsets.UTF_8);
      if (message[0] == VerbCall.EXIT) {
        return Integer.parseInt(text);
      }
      (message[0] == VerbCall.OUTPUT ? out : err).append(text).flush();
    }
  }

  private static byte[] next(MessageChannel channel) throws ChannelException, InterruptedException {
    return channel
        .receive()
        .orElseThrow(() -> new ChannelException("the manager has left before the command's end"));
  }
}
