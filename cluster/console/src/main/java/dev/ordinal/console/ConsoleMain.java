package dev.ordinal.console;

import dev.ordinal.client.tls.Encryption;
import dev.ordinal.local.LocalConsole;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.program.ListenAddress;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.FromFile;
import dev.ordinal.terminal.StoreOptions;
import dev.ordinal.terminal.Verb;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verb {@code console}: serves the web console until it is interrupted. */
@Command(
    name = "ordinal console",
    description =
        "Serves the web console of a store and its clusters. 'ordinal up' and 'ordinal cloud up'"
            + " serve one by themselves.")
public final class ConsoleMain extends Verb {

  @Mixin private StoreOptions store = new StoreOptions();

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      converter = ListenAddress.class,
      defaultValue = "127.0.0.1:" + LocalConsole.PORT,
      description =
          "Where browsers connect (default: ${DEFAULT-VALUE}). Any address but loopback needs"
              + " --login and --tls-cert.")
  private InetSocketAddress listen = new InetSocketAddress(0);

  @Option(
      names = "--login",
      description =
          "Viewers log in with a token or a client certificate, and have the rights that the"
              + " store gives them.")
  private boolean login;

  @Option(
      names = "--host",
      split = ",",
      paramLabel = "NAME",
      description =
          "A name of the console that its certificate lacks, such as a proxy's. Needs --login.")
  private Set<String> hosts = Set.of();

  @Option(
      names = "--manager",
      split = ",",
      paramLabel = "URL",
      description = "Cluster managers, through which the console reads the output of tasks.")
  private List<URI> managers = List.of();

  @Option(
      names = "--access-key",
      preprocessor = FromFile.class,
      paramLabel = "ID=SECRET",
      description = "Signs requests to managers, if they need that. @FILE reads it from a file.")
  private Map<String, String> accessKey = Map.of();

  private ConsoleMain() {}

  public static void main(String[] arguments) {
    FatalErrors.endTheProcess();
    System.exit(line().execute(arguments));
  }

  static CommandLine line() {
    return CommandLines.of(new ConsoleMain(), new PlainErrors());
  }

  @Override
  public Integer call() throws InterruptedException {
    Console console =
        Console.start(new Console.Settings(store.addresses(), listen, login(), managers(), true));
    return serve("ready at " + console.url(), console::close);
  }

  private Optional<Console.Login> login() {
    if (!login && !hosts.isEmpty()) {
      throw new IllegalArgumentException(
          "--host lets others reach the console, so it needs --login");
    }
    return login
        ? Optional.of(
            new Console.Login(Optional.ofNullable(Encryption.ofProcess().credentials()), hosts))
        : Optional.empty();
  }

  private Optional<Console.Managers> managers() {
    if (managers.isEmpty() && !accessKey.isEmpty()) {
      throw new IllegalArgumentException("--access-key needs --manager");
    }

    return managers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Console.Managers(
                managers, AwsEnvironment.ofProcess().signer(accessKey, AwsEnvironment.ANY_REGION)));
  }
}
