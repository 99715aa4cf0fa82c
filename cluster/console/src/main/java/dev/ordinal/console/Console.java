package dev.ordinal.console;

import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.common.ListenFailure;
import dev.ordinal.console.cluster.page.ClusterPages;
import dev.ordinal.console.server.ConsoleServer;
import dev.ordinal.local.LocalConsole;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.client.ManagerAddresses;
import dev.ordinal.manager.program.Signer;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A running console with the pages of clusters. */
public final class Console implements LocalConsole {
  private final ConsoleServer server;

  /**
   * How a console runs.
   *
   * @param store addresses of replicas, as host:port
   * @param managers the way to the output of tasks; empty: the console shows none
   * @param keepsMirrors whether it mirrors the clusters also while nobody looks, so that their
   *     pages show at once
   */
  public record Settings(
      List<String> store,
      InetSocketAddress listen,
      Optional<Login> login,
      Optional<Managers> managers,
      boolean keepsMirrors) {
    public Settings {
      ConsoleServer.Settings _ = ofServer(store, listen, login);
    }
  }

  /** Viewers must log in, as {@link ConsoleServer.Login} describes. */
  public record Login(Optional<TlsCredentials> tls, Set<String> hosts) {}

  /** Cluster managers, and the access key for them. */
  public record Managers(List<URI> urls, Optional<Signer> signer) {
    private boolean signs() {
      return signer.isPresent();
    }

    private ManagerChannels channels() {
      ManagerAddresses all = new ManagerAddresses(urls);
      return new ManagerChannels(all.http(AwsEnvironment.ofProcess()), all.urls(), signer);
    }
  }

  private Console(Settings settings, Optional<ClusterStore> shared) {
    this.server =
        new ConsoleServer(
            ofServer(settings.store(), settings.listen(), settings.login()),
            pages(settings.managers(), settings.keepsMirrors(), shared));
  }

  /** Throws {@link IllegalArgumentException} if the console must not listen there. */
  private static ConsoleServer.Settings ofServer(
      List<String> store, InetSocketAddress listen, Optional<Login> login) {
    return new ConsoleServer.Settings(
        store, listen, login.map(each -> new ConsoleServer.Login(each.tls(), each.hosts())));
  }

  static ClusterPages pages(
      Optional<Managers> managers, boolean keepsMirrors, Optional<ClusterStore> shared) {
    boolean signs = managers.filter(Managers::signs).isPresent();
    return new ClusterPages(managers.map(Managers::channels), signs, keepsMirrors, shared);
  }

  /**
   * Starts a console. The store need not run yet.
   *
   * @throws ListenFailure if another program uses the port
   */
  public static Console start(Settings settings) {
    return new Console(settings, Optional.empty());
  }

  /** The same on the mirror of {@code shared}, which it leaves open. */
  public static Console on(ClusterStore shared, Settings settings) {
    return new Console(settings, Optional.of(shared));
  }

  /**
   * Starts a console on loopback without a login, beside a local store.
   *
   * @param port it takes any free one if this is 0 or in use
   * @param managers the URLs of cluster managers that need no access key
   */
  public static Console local(List<String> store, int port, URI... managers) {
    return local(Console::start, store, port, managers);
  }

  /** The same, by the given way to start a console. */
  public static Console local(
      Function<Settings, Console> start, List<String> store, int port, URI... managers) {
    Optional<Managers> channels =
        managers.length == 0
            ? Optional.empty()
            : Optional.of(new Managers(List.of(managers), Optional.empty()));
    return ConsoleServer.onLoopback(
        port,
        listen -> start.apply(new Settings(store, listen, Optional.empty(), channels, false)));
  }

  @Override
  public String url() {
    return server.url();
  }

  @Override
  public void close() {
    server.close();
  }
}
