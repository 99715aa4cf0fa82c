package dev.ordinal.server;

import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.FileDefaults;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.net.HostPort;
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

  @Override
  public Integer call() {
    Addressing.Endpoints endpoints = server().endpoints();
    HostPort address = endpoints.metrics() == null ? endpoints.clients() : endpoints.metrics();
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.setSoTimeout(WAIT_MILLIS_MAX);
      socket.connect(reachable(address), WAIT_MILLIS_MAX);
      if (endpoints.metrics() == null) {
        System.out.println("accepts clients on " + address);
        return 0;
      }
      return ask(socket) ? 0 : NOT_READY;
    } catch (IOException e) {
      System.out.printf("no answer from %s: %s%n", address, e.getMessage());
      return NOT_READY;
    }
  }

  private ServerCommand server() {
    ServerCommand server = new ServerCommand(Stores.DIRECT);
    CommandLine line = new CommandLine(server).setCaseInsensitiveEnumValuesAllowed(true);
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

  /** Prints the body of the response, which gives the reason. */
  private static boolean ask(Socket socket) throws IOException {
    socket.getOutputStream().write("GET /ready HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
    InputStream in = socket.getInputStream();
    String answer = new String(in.readNBytes(ANSWER_BYTES_MAX), StandardCharsets.UTF_8);
    System.out.println(answer.substring(answer.indexOf("\r\n\r\n") + 1).strip());
    return answer.matches("(?s)HTTP/1\\.[01] 200 .*");
  }
}
