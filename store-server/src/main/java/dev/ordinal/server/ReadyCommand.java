package dev.ordinal.server;

import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Structs;
import com.google.protobuf.util.Values;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.FileDefaults;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Failures;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Finds the replica of a configuration file, and asks its {@code /ready}. */
@Command(
    name = "ready",
    description = {
      "Checks whether a replica on this machine is ready. Exits with 0 if it is, else with 1.",
      "A replica without a metrics port counts as ready once it accepts clients."
    },
    mixinStandardHelpOptions = true)
final class ReadyCommand implements Callable<Integer> {
  private static final int NOT_READY = 1;
  private static final int WAIT_MILLIS_MAX = 5_000;
  private static final int ANSWER_BYTES_MAX = 4 << 10;

  @Option(
      names = "--config",
      required = true,
      paramLabel = "FILE",
      description = "The file that the replica's server was started with.")
  private String config = "";

  @Option(names = "--json", description = "Print JSON, one object a line.")
  private boolean json;

  private record Answer(boolean isReady, String reason) {
    String json() throws IOException {
      return JsonFormat.printer()
          .omittingInsignificantWhitespace()
          .print(Structs.of("ready", Values.of(isReady), "reason", Values.of(reason)));
    }
  }

  @Override
  public Integer call() throws IOException {
    Answer answer = check();
    System.out.println(json ? answer.json() : answer.reason());
    return answer.isReady() ? 0 : NOT_READY;
  }

  private Answer check() {
    Addressing.Endpoints endpoints = server().endpoints();
    HostPort address = endpoints.metrics() == null ? endpoints.clients() : endpoints.metrics();
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.setSoTimeout(WAIT_MILLIS_MAX);
      socket.connect(reachable(address), WAIT_MILLIS_MAX);
      if (endpoints.metrics() == null) {
        return new Answer(true, "accepts clients on " + address);
      }
      return ask(socket);
    } catch (IOException e) {
      return new Answer(false, "no answer from %s: %s".formatted(address, e.getMessage()));
    }
  }

  private ServerCommand server() {
    ServerCommand server = new ServerCommand(Stores.DIRECT);
    CommandLine line = CommandLines.of(server, Failures.NONE_EXPECTED);
    String[] arguments = {"--config", config};
    try {
      line.setDefaultValueProvider(FileDefaults.of(arguments, line.getCommandSpec()));
      line.parseArgs(arguments);
    } catch (CommandLine.ParameterException e) {
      throw new ConfigRefused(config + ": " + e.getMessage());
    }
    return server;
  }

  /** A port that listens on all addresses is asked on loopback. */
  private static InetSocketAddress reachable(HostPort address) {
    InetSocketAddress bound = address.socketAddress();
    return !bound.isUnresolved() && bound.getAddress().isAnyLocalAddress()
        ? new InetSocketAddress(InetAddress.getLoopbackAddress(), bound.getPort())
        : bound;
  }

  /** The body of the response gives the reason. */
  private static Answer ask(Socket socket) throws IOException {
    socket.getOutputStream().write("GET /ready HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
    InputStream in = socket.getInputStream();
    String answer = new String(in.readNBytes(ANSWER_BYTES_MAX), StandardCharsets.UTF_8);
    return new Answer(
        answer.matches("(?s)HTTP/1\\.[01] 200 .*"),
        answer.substring(answer.indexOf("\r\n\r\n") + 1).strip());
  }
}
