package dev.ordinal.blox;

import dev.ordinal.manager.program.ListenAddress;
import dev.ordinal.manager.program.RealmOptions;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.RequireTlsOption;
import dev.ordinal.terminal.StoreOptions;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal blox serve}: runs until it is interrupted. */
@Command(
    name = "serve",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Runs Blox: the scheduler of daemons and the APIs of both its services.",
      "Run as many as you like; no instance gets a second daemon."
    })
final class ServeVerb implements Callable<Integer> {
  @Mixin private StoreOptions store = new StoreOptions();
  @Mixin private RequireTlsOption requireTls = new RequireTlsOption();

  @Option(
      names = {"--listen", "--bind"},
      paramLabel = "HOST:PORT",
      converter = ListenAddress.class,
      defaultValue = "127.0.0.1:2000",
      description = "The loopback address for clients (default: ${DEFAULT-VALUE}).")
  private InetSocketAddress listen = new InetSocketAddress(0);

  @Within(min = 0)
  @Option(
      names = "--healthy-after",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description =
          "How long a new daemon must run on one instance before it replaces the others"
              + " (default: ${DEFAULT-VALUE}).")
  private int healthyAfterSeconds = 40;

  @Mixin private RealmOptions realm = new RealmOptions();

  @Override
  public Integer call() throws InterruptedException {
    Duration healthyAfter = Duration.ofSeconds(healthyAfterSeconds);
    requireTls.apply();
    Blox blox = Blox.start(store.addresses(), listen, realm.realm(), healthyAfter);
    return Verb.serve(ListenAddress.ready(listen, blox.port()), blox::close);
  }
}
