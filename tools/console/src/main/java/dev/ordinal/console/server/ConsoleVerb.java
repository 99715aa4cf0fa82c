package dev.ordinal.console.server;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.console.page.ExtraPages;
import dev.ordinal.local.LocalConsole;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.HostPortConverter;
import dev.ordinal.terminal.StoreOptions;
import dev.ordinal.terminal.Verb;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verb {@code console}: serves the web console until it is interrupted. */
@Command(
    name = "ordinal console",
    description = "Serves the web console of a store. 'ordinal up' serves one by itself.")
public class ConsoleVerb extends Verb {
  @Mixin private StoreOptions store = new StoreOptions();

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      converter = HostPortConverter.class,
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

  protected ConsoleVerb() {}

  /** The command with only the store's pages. */
  public static CommandLine ofStore() {
    return CommandLines.of(new ConsoleVerb(), new ConsoleFailures());
  }

  /** What the console shows beside the store. */
  protected ExtraPages extraPages() {
    return ExtraPages.NONE;
  }

  @Override
  public final Integer call() throws InterruptedException {
    ConsoleServer console =
        new ConsoleServer(
            new ConsoleServer.Settings(store.addresses(), listen, login()), extraPages());
    return serve("ready at " + console.url(), console::close);
  }

  private Optional<ConsoleServer.Login> login() {
    if (!login && !hosts.isEmpty()) {
      throw new IllegalArgumentException(
          "--host lets others reach the console, so it needs --login");
    }
    return login
        ? Optional.of(
            new ConsoleServer.Login(
                Optional.ofNullable(Encryption.ofProcess().credentials()), hosts))
        : Optional.empty();
  }
}
