package dev.ordinal.blox.demo;

import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.terminal.CheckedPort;
import java.net.URI;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The server that a command calls: {@code --host}, as in the original, or {@code --endpoint-url}.
 */
public abstract class BloxEndpoint {
  /** The original uses these to find Blox at Amazon. */
  @Option(
      names = {"--apigateway", "--stack", "--region"},
      arity = "0..1",
      paramLabel = "ANY",
      description = "Has no effect.")
  void ignore(List<String> any) {}

  @Mixin private JsonOption json = new JsonOption();

  JsonOption json() {
    return json;
  }

  /** The server's URL, without a path. */
  abstract String address();

  /** A Blox server, with both services. */
  public static final class OfBlox extends BloxEndpoint {
    @Option(
        names = "--host",
        converter = CheckedPort.class,
        paramLabel = "HOST:PORT",
        defaultValue = "${env:BLOX_HOST:-localhost:2000}",
        description = "The Blox server. Default: BLOX_HOST, or localhost:2000.")
    private String host = "";

    @Override
    String address() {
      return "http://" + host;
    }
  }

  /** A cluster manager. */
  public static final class OfManager extends BloxEndpoint {
    @Option(
        names = "--endpoint-url",
        paramLabel = "URL",
        description = "The cluster manager (default: ${DEFAULT-VALUE}).")
    private URI endpoint = URI.create("http://localhost:7500");

    @Override
    String address() {
      return endpoint.toString();
    }
  }
}
