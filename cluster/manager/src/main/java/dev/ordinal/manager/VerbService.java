package dev.ordinal.manager;

import com.google.common.base.Suppliers;
import com.google.common.primitives.Bytes;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.agents.Caller;
import dev.ordinal.manager.agents.CallerService;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.history.RefusalLog;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.remote.ClusterVerb;
import dev.ordinal.manager.remote.VerbCall;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.terminal.Screen;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * Runs the verbs of {@code ordinal batch} and {@code ordinal cluster} for callers without the
 * store.
 */
final class VerbService implements CallerService {
  /** A character takes up to three bytes of a message. */
  private static final int PIECE_CHARS = 16_000;

  /** Only a file of jobs is longer, so other callers cannot use up the space for inputs. */
  private static final int SECRET_BYTES = 128 << 10;

  private final ClusterStore store;
  private final RefusalLog refusals;
  private final Optional<Path> secretKey;

  /** Counts the bytes that the inputs of all running verbs may still take. */
  private final Semaphore inputBytes = new Semaphore(2 * VerbCall.INPUT_BYTES_MAX);

  VerbService(ClusterStore store, Optional<Path> secretKey, RefusalLog refusals) {
    this.refusals = refusals;
    this.store = store;
    this.secretKey = secretKey;
  }

  @Override
  public void serve(Caller caller, JsonNode request, MessageChannel channel)
      throws IOException, InterruptedException {
    VerbCall call = ChannelRequest.read(request, VerbCall.class);
    ClusterVerb verb =
        VerbClasses.create(call.verb(), ClusterVerb.class)
            .orElseThrow(() ->
                EcsException.client("This manager has no verb '%s'; upgrade it.", call.verb()));
    int columns = Objects.requireNonNullElse(call.columns(), Screen.UNLIMITED);
    run(caller, channel, columns, (context, out, err) -> verb.runFor(call, context, out, err));
  }

  /** The work of a verb, which returns its exit code. */
  interface Work {
    int run(VerbContext context, PrintWriter out, PrintWriter err);
  }

  /** Receives the input, and sends the output for this many columns, and the exit code. */
  void run(Caller caller, MessageChannel channel, int columns, Work work)
      throws ChannelException, InterruptedException {
    ByteArrayOutputStream input = new ByteArrayOutputStream();
    try {
      receive(channel, input, Suppliers.memoize(caller.rights()::get));
      channel.send(new byte[] {VerbCall.OUTPUT});
      VerbContext context =
          new VerbContext(
              store,
              () -> store,
              caller.rights().get(),
              new ByteArrayInputStream(input.toByteArray()),
              Optional.of(new VerbContext.InManager(secretKey, channel::isOpen, refusals)));
      PrintWriter out = writer(channel, VerbCall.OUTPUT);
      PrintWriter err = writer(channel, VerbCall.ERROR);
      int code = Screen.runForCaller(columns, () -> work.run(context, out, err));
      writer(channel, VerbCall.EXIT).append(Integer.toString(code)).flush();
    } finally {
      inputBytes.release(input.size());
    }
  }

  private void receive(MessageChannel channel, ByteArrayOutputStream input, Supplier<Rights> rights)
      throws ChannelException, InterruptedException {
    for (var piece = channel.receive(); piece.isPresent(); piece = channel.receive()) {
      if (input.size() > SECRET_BYTES) {
        rights.get().requireSomeWork();
      }
      if (input.size() + piece.get().length > VerbCall.INPUT_BYTES_MAX
          || !inputBytes.tryAcquire(piece.get().length)) {
        throw new ChannelException(
            "This manager holds too much input now; try again, or split the file.");
      }
      input.writeBytes(piece.get());
    }
    if (!channel.isOpen()) {
      throw new ChannelException("The caller has left before the end of its input.");
    }
  }

  private static PrintWriter writer(MessageChannel channel, byte kind) {
    return new PrintWriter(new ChannelWriter(channel, kind), true);
  }

  /** Sends its text at each flush. */
  private static final class ChannelWriter extends Writer {
    private final MessageChannel channel;
    private final byte kind;
    private final StringBuilder text = new StringBuilder();

    ChannelWriter(MessageChannel channel, byte kind) {
      this.channel = channel;
      this.kind = kind;
    }

    @Override
    public void write(char[] characters, int from, int count) {
      text.append(characters, from, count);
    }

    @Override
    public void flush() throws IOException {
      while (!text.isEmpty()) {
        int end = text.offsetByCodePoints(Math.min(text.length(), PIECE_CHARS) - 1, 1);
        byte[] piece = text.substring(0, end).getBytes(StandardCharsets.UTF_8);
        text.delete(0, end);
        try {
          channel.send(Bytes.concat(new byte[] {kind}, piece));
        } catch (InterruptedException closing) {
          Thread.currentThread().interrupt();
          throw new IOException("the manager is shutting down", closing);
        }
      }
    }

    @Override
    public void close() throws IOException {
      flush();
    }
  }
}
