package dev.ordinal.manager;

import dev.ordinal.common.GracefulStop;
import dev.ordinal.manager.program.ListenAddress;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.manager.program.RealmOptions;
import dev.ordinal.manager.secrets.Keyring;
import dev.ordinal.manager.secrets.SecretKeyOption;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.FromFile;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.RequireTlsOption;
import dev.ordinal.terminal.StoreOptions;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verb {@code manager}: runs one copy of the cluster manager until it is interrupted. */
@Command(
    name = "ordinal manager",
    description =
        "Runs a cluster manager, which serves the API of Amazon ECS and keeps all state"
            + " in the store. Run as many as you like: each serves every client and agent.")
public final class ManagerMain extends Verb {
  @Mixin private StoreOptions store = new StoreOptions();
  @Mixin private RequireTlsOption requireTls = new RequireTlsOption();

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      converter = ListenAddress.class,
      defaultValue = "127.0.0.1:7500",
      description = "Where clients and agents connect (default: ${DEFAULT-VALUE}).")
  private InetSocketAddress listen = new InetSocketAddress(0);

  @Option(
      names = "--advertise",
      paramLabel = "URL",
      description =
          "Where other managers reach this one, for logs and shells. Default: --listen, with the"
              + " name of this machine in place of 0.0.0.0.")
  private @Nullable URI advertised;

  @Mixin private RealmOptions realm = new RealmOptions();

  @Within(min = 1)
  @Option(
      names = "--instances-max",
      paramLabel = "N",
      description = "Limit of container instances in a new cluster (default: ${DEFAULT-VALUE}).")
  private long instancesMax = Manager.Settings.INSTANCES_MAX;

  @Option(
      names = "--keep-stopped",
      defaultValue = "24",
      paramLabel = "HOURS",
      converter = Grammar.TimeOrHours.class,
      description =
          "How long stopped tasks, deregistered instances and deleted services can be described"
              + " (default: ${DEFAULT-VALUE}).")
  private Duration keepStopped = Duration.ZERO;

  @Option(
      names = "--access-key",
      preprocessor = FromFile.class,
      paramLabel = "ID=SECRET",
      description =
          "A key that may use the manager; can be repeated. @FILE reads it from a file."
              + " Without any key, the manager listens only on loopback, and ignores signatures.")
  private Map<String, String> secrets = Map.of();

  @Option(
      names = "--access-keys",
      paramLabel = "FILE",
      description = "More keys, one ID=SECRET a line. A change of the file needs no restart.")
  private @Nullable Path accessKeys;

  @Mixin private SecretKeyOption secretKey = new SecretKeyOption();

  private ManagerMain() {}

  public static void main(String[] arguments) {
    FatalErrors.endTheProcess();
    System.exit(line().execute(arguments));
  }

  static CommandLine line() {
    return CommandLines.of(new ManagerMain(), new PlainErrors());
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    requireTls.apply();
    if (advertised != null
        && (advertised.getHost() == null || !advertised.toString().matches("https?://[^/]+/?"))) {
      throw new IllegalArgumentException(
          "--advertise is a URL such as http://10.0.0.5:7500, not '%s'".formatted(advertised));
    }
    if (secretKey.file().isPresent()) {
      System.err.println(
          "secrets of tasks use key " + Keyring.read(secretKey.file().get()).primaryId());
    }
    Manager manager =
        Manager.start(
            new Manager.Settings(
                store.addresses(),
                listen,
                realm.realm(),
                secrets,
                instancesMax,
                keepStopped,
                secretKey.file(),
                Optional.ofNullable(advertised),
                Optional.ofNullable(accessKeys)));
    if (secrets.isEmpty() && accessKeys == null) {
      System.err.println("everybody who reaches this port may use it: no --access-key was given");
    }
    return serve(ListenAddress.ready(listen, manager.port()), new GracefulStop(manager::close));
  }
}
