package dev.ordinal.manager.remote;

import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.channel.MessageChannel;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import tools.jackson.databind.json.JsonMapper;

/** Has a manager run a verb, and prints what that says. */
record VerbClient(ManagerChannels managers, PrintWriter out, PrintWriter err) {
  /** Returns the exit code. */
  int run(VerbCall call, InputStream input, boolean isRepeatable)
      throws IOException, InterruptedException {
    byte[] bytes = read(input);
    if (JsonMapper.shared().writeValueAsBytes(call.words()).length > VerbCall.WORDS_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a manager takes at most %d KiB of arguments; give fewer"
              .formatted(VerbCall.WORDS_BYTES_MAX >> 10));
    }
    VerbExchange exchange = new VerbExchange(call.verb(), call.words(), out, err);
    int columns = CommandCall.columnsFor(call.verb(), call.words());
    while (true) {
      VerbCall attempt = new VerbCall(call.verb(), exchange.words(), columns);
      try (MessageChannel channel = managers.open(VerbCall.KIND, attempt)) {
        return exchange.run(channel, bytes, isRepeatable);
      } catch (ChannelException failure) {
        exchange.pauseOrFail(failure);
      }
    }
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
}
