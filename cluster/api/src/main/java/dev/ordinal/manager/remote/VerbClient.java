package dev.ordinal.manager.remote;

import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.model.EcsException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import tools.jackson.databind.json.JsonMapper;

/** Has a manager run a verb, and prints what that says. */
record VerbClient(ManagerChannels managers, PrintWriter out, PrintWriter err) {
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** So a repeatable verb outlasts about five minutes without a manager. */
  static final int RECONNECTS_MAX = 150;

  /** Returns the exit code. */
  int run(VerbCall call, InputStream input, boolean isRepeatable)
      throws IOException, InterruptedException {
    byte[] bytes = read(input);
    if (JsonMapper.shared().writeValueAsBytes(call.words()).length > VerbCall.WORDS_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a manager takes at most %d KiB of arguments; give fewer"
              .formatted(VerbCall.WORDS_BYTES_MAX >> 10));
    }
    for (int reconnects = 0; ; reconnects--) {
      try (MessageChannel channel = managers.open(VerbCall.KIND, call)) {
        begin(channel, bytes);
        reconnects = isRepeatable ? RECONNECTS_MAX : 0;
        return print(channel, out, err);
      } catch (ChannelException failure) {
        pauseOrFail(reconnects, failure);
      }
    }
  }

  static void pauseOrFail(int reconnects, ChannelException failure) throws InterruptedException {
    if (reconnects == 0) {
      throw new EcsException(EcsException.Kind.SERVER, "%s", failure.getMessage());
    }
    Thread.sleep(PAUSE);
  }

  /** Opens a file of the caller; {@code -} is standard input. */
  static InputStream open(String file) throws IOException {
    return file.equals("-") ? System.in : new FileInputStream(file);
  }

  static byte[] read(InputStream input) throws IOException {
    byte[] bytes = input.readNBytes(VerbCall.INPUT_BYTES_MAX + 1);
    if (bytes.length > VerbCall.INPUT_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a manager takes a file of at most %d MiB; split it"
              .formatted(VerbCall.INPUT_BYTES_MAX >> 20));
    }
    return bytes;
  }

  /** Sends the input, and waits until the manager has accepted the verb. */
  static void begin(MessageChannel channel, byte[] bytes)
      throws ChannelException, InterruptedException {
    for (int from = 0; from < bytes.length; from += MessageChannel.MESSAGE_BYTES_MAX) {
      channel.send(
          Arrays.copyOfRange(
              bytes, from, Math.min(bytes.length, from + MessageChannel.MESSAGE_BYTES_MAX)));
    }
    channel.finish();
    byte[] _ = next(channel);
  }

  /** Prints what the verb says, and returns its exit code. */
  static int print(MessageChannel channel, PrintWriter out, PrintWriter err)
      throws ChannelException, InterruptedException {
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
        .orElseThrow(() ->
            new ChannelException(
                "the manager has left before the command's end; check its effect"));
  }
}
