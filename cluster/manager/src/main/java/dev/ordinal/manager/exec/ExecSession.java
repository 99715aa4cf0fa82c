package dev.ordinal.manager.exec;

import com.google.protobuf.ByteString;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ExecMessage;
import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.manager.protocol.TerminalSize;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The caller's side of a command in a container. Closing it kills the command. */
public final class ExecSession implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ExecSession.class);

  private final MessageChannel channel;
  private final String place;

  private ExecSession(MessageChannel channel, String place) {
    this.channel = channel;
    this.place = place;
  }

  /**
   * Returns when the command runs.
   *
   * @throws IOException with the reason, if it is refused or cannot start
   */
  public static ExecSession start(ManagerChannels managers, ExecRequest request)
      throws IOException, InterruptedException {
    MessageChannel channel = managers.open(ExecRequest.KIND, request);
    try {
      ExecMessage first = next(channel);
      if (first instanceof ExecMessage.Challenge(var nonce) && managers.signer().isPresent()) {
        channel.send(KeyProof.of(managers.signer().get().secret(), nonce, request).toBytes());
        first = next(channel);
      }
      if (first instanceof ExecMessage.Started(String place)) {
        return new ExecSession(channel, place);
      }
      throw new IOException("The agent has answered without starting the command.");
    } catch (IOException | InterruptedException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private static ExecMessage next(MessageChannel channel) throws IOException, InterruptedException {
    return ExecMessage.parse(
        channel
            .receive()
            .orElseThrow(() -> new IOException("The session has ended before the command.")));
  }

  /** Names the task and the container. */
  public String place() {
    return place;
  }

  /** Sends {@code input} and then its end, on a thread of its own. */
  public void feed(InputStream input) {
    feed(input, Optional::of);
  }

  /** The same for a keyboard, on which {@link EscapeKeys} end the session. */
  void feedKeys(InputStream keyboard) {
    feed(keyboard, new EscapeKeys()::filter);
  }

  private void feed(InputStream input, Function<ByteString, Optional<ByteString>> filter) {
    Thread.ofPlatform()
        .daemon()
        .name("exec input")
        .start(() -> {
          try {
            copy(input, filter);
          } catch (ChannelException | InterruptedException ended) {
            LOG.atDebug().setCause(ended).log("the command takes no more input");
          } catch (IOException e) {
            channel.fail("Standard input cannot be read: " + e.getMessage());
          }
        });
  }

  private void copy(InputStream input, Function<ByteString, Optional<ByteString>> filter)
      throws IOException, InterruptedException {
    byte[] buffer = new byte[ExecMessage.DATA_BYTES_MAX];
    for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
      Optional<ByteString> bytes = filter.apply(ByteString.copyFrom(buffer, 0, count));
      if (bytes.isEmpty()) {
        channel.fail("The session was ended with ~. and its command is killed.");
        return;
      }
      channel.send(new ExecMessage.Input(bytes.get()).toBytes());
    }
    channel.send(new ExecMessage.InputEnd().toBytes());
  }

  /** Does nothing if the session has ended. */
  public void resize(TerminalSize size) {
    try {
      channel.send(new ExecMessage.Resize(size).toBytes());
    } catch (ChannelException ended) {
      LOG.atDebug().setCause(ended).log("the terminal is not resized");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Copies the command's output unchanged, and returns its exit code. */
  public int awaitExit(OutputStream output, OutputStream errors)
      throws IOException, InterruptedException {
    while (true) {
      switch (next(channel)) {
        case ExecMessage.Output(var bytes) -> bytes.writeTo(output);
        case ExecMessage.ErrorOutput(var bytes) -> bytes.writeTo(errors);
        case ExecMessage.Exit(int code) -> {
          return code;
        }
        case ExecMessage.Challenge _,
            ExecMessage.Proof _,
            ExecMessage.Started _,
            ExecMessage.Input _,
            ExecMessage.InputEnd _,
            ExecMessage.Resize _ ->
            throw new IOException("The agent has sent a message that is not output.");
      }
    }
  }

  @Override
  public void close() {
    channel.close();
  }
}
