package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.DockerHttpClient.Request.Method;
import com.google.protobuf.ByteString;
import dev.ordinal.manager.channel.ExecMessage;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.manager.protocol.TerminalSize;
import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** A further command in a Docker container: an exec instance of the engine. */
final class DockerCommand implements RunningCommand {
  private static final Logger LOG = LoggerFactory.getLogger(DockerCommand.class);

  /** Without a terminal, a frame begins with its stream, three zeros, and its length. */
  private static final int HEADER_BYTES = 8;

  private static final byte STDOUT = 1;
  private static final long PAUSE_MILLIS = 50;
  private static final int START_PAUSES_MAX = 600;

  private final Engine engine;
  private final String path;
  private final EngineStream stream;
  private final boolean hasTerminal;
  private final DockerCommandKiller killer;

  private DockerCommand(
      Engine engine,
      String path,
      EngineStream stream,
      boolean hasTerminal,
      DockerCommandKiller killer) {
    this.engine = engine;
    this.path = path;
    this.stream = stream;
    this.hasTerminal = hasTerminal;
    this.killer = killer;
  }

  /** Starts a command in the container with the ID {@code container}. */
  static DockerCommand start(Engine engine, String container, ExecRequest request)
      throws IOException, InterruptedException {
    DockerCommandKiller killer =
        new DockerCommandKiller(engine, container, UUID.randomUUID().toString());
    ExecRequest.Terminal terminal = request.terminal();
    ObjectNode options = JsonMapper.shared().createObjectNode().put("Tty", terminal != null);
    ObjectNode exec = options.deepCopy();
    exec.put("AttachStdin", true).put("AttachStdout", true).put("AttachStderr", true);
    request.command().forEach(exec.putArray("Cmd")::add);
    exec.putArray("Env").add(killer.variable());
    if (terminal != null) {
      exec.withArrayProperty("Env").add("TERM=" + terminal.type());
      options.putArray("ConsoleSize").add(terminal.size().rows()).add(terminal.size().columns());
    }
    String path;
    try {
      path =
          "/exec/" + engine.post("/containers/" + container + "/exec", exec).path("Id").asString();
    } catch (Engine.Refused refused) {
      throw new IOException("Docker does not start the command: " + refused.getMessage(), refused);
    }
    DockerCommand command =
        new DockerCommand(
            engine, path, engine.upgrade(path + "/start", options), terminal != null, killer);
    if (terminal != null) {
      command.resize(terminal.size()); // Engines before version 23 ignore ConsoleSize.
    }
    return command;
  }

  @Override
  public void write(byte[] input) throws IOException {
    stream.output().write(input);
  }

  @Override
  public void endInput() throws IOException {
    if (hasTerminal) {
      stream.output().write(PseudoTerminal.END_OF_INPUT);
    } else {
      stream.halfClose().close();
    }
  }

  @Override
  public void resize(TerminalSize size) throws InterruptedException {
    try {
      if (hasTerminal) {
        String query = "/resize?h=" + size.rows() + "&w=" + size.columns();
        JsonNode _ = engine.call(Method.POST, path + query);
      }
    } catch (Engine.Refused ended) {
      LOG.atDebug().setCause(ended).log("a terminal cannot be resized");
    }
  }

  @Override
  public int awaitExit(Sink sink) throws IOException, InterruptedException {
    try {
      copyOutput(sink);
    } catch (SocketException reset) {
      // The engine resets the connection if the command has left input unread.
      LOG.atDebug().setCause(reset).log("the output of a command has ended");
    }
    JsonNode state = state();
    while (state.path("Running").asBoolean(false)) {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      state = state();
    }
    if (!state.path("ExitCode").isInt()) {
      throw new IOException(
          "Docker has lost the command's exit code: it or the container has ended.");
    }
    return state.path("ExitCode").asInt();
  }

  private void copyOutput(Sink sink) throws IOException, InterruptedException {
    if (hasTerminal) {
      copy(Long.MAX_VALUE, ExecMessage.Output::new, sink);
      return;
    }
    for (byte[] header = stream.input().readNBytes(HEADER_BYTES);
        header.length == HEADER_BYTES;
        header = stream.input().readNBytes(HEADER_BYTES)) {
      long length = Integer.toUnsignedLong(ByteBuffer.wrap(header).getInt(Integer.BYTES));
      copy(
          length,
          header[0] == STDOUT ? ExecMessage.Output::new : ExecMessage.ErrorOutput::new,
          sink);
    }
  }

  /** Copies {@code length} bytes, or fewer at the end of the stream. */
  private void copy(long length, Function<ByteString, ExecMessage> kind, Sink sink)
      throws IOException, InterruptedException {
    byte[] buffer = new byte[(int) Math.min(length, ExecMessage.DATA_BYTES_MAX)];
    long left = length;
    while (left > 0) {
      int count = stream.input().read(buffer, 0, (int) Math.min(left, buffer.length));
      if (count < 0) {
        return;
      }
      sink.accept(kind.apply(ByteString.copyFrom(buffer, 0, count)));
      left -= count;
    }
  }

  private JsonNode state() throws InterruptedException {
    return engine.tryFind(path + "/json").orElse(MissingNode.getInstance());
  }

  @Override
  public void kill() throws InterruptedException {
    try {
      stream.socket().close();
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("the connection of a command cannot be closed");
    }
    JsonNode state = state();
    // The engine answers the request to start before the process exists.
    for (int i = 0; i < START_PAUSES_MAX && isStarting(state); i++) {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      state = state();
    }
    killer.kill(state.path("Running").asBoolean(false) ? state.path("Pid").asLong(0) : 0);
  }

  private static boolean isStarting(JsonNode state) {
    return state.path("Pid").asLong(-1) == 0 && !state.path("ExitCode").isInt();
  }
}
