package dev.ordinal.console;

import com.google.common.net.HostAndPort;
import dev.ordinal.client.tls.Encryption;
import dev.ordinal.client.tls.HttpTls;
import dev.ordinal.client.tls.TlsCredentials;
import dev.ordinal.common.ListenFailure;
import dev.ordinal.console.access.Logins;
import dev.ordinal.console.http.ConsoleRoutes;
import dev.ordinal.console.http.Proofs;
import dev.ordinal.console.page.LiveLogs;
import dev.ordinal.console.source.Sources;
import dev.ordinal.http.HttpLimits;
import dev.ordinal.http.HttpListener;
import dev.ordinal.http.OriginCheck;
import dev.ordinal.local.LocalConsole;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.client.ManagerAddresses;
import dev.ordinal.manager.program.Signer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** A running console: the web server for one store. */
public final class Console implements LocalConsole {
  /** The types of subject alternative names that are host names and IP addresses (RFC 5280). */
  private static final Set<Integer> HOST_NAME_TYPES = Set.of(2, 7);

  private final Sources sources;
  private final Logins logins;
  private final HttpListener listener;
  private final String url;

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
      boolean isProtected = login.flatMap(Login::tls).isPresent();
      if (!listen.getAddress().isLoopbackAddress() && !isProtected) {
        throw new IllegalArgumentException(
            "others can reach %s, so the console needs --login and --tls-cert to listen there"
                .formatted(listen.getHostString()));
      }
    }
  }

  /**
   * Viewers must log in.
   *
   * @param tls the console's certificate, and the authorities of viewers' certificates
   * @param hosts the console's names beside those in its certificate
   */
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
    Optional<TlsCredentials> tls = settings.login().flatMap(Login::tls);
    OriginCheck origins = OriginCheck.forBrowsers(hosts(settings));
    this.sources = new Sources(settings.store(), settings.keepsMirrors(), shared);
    this.logins = new Logins(settings.store(), mode(settings));
    ConsoleRoutes routes =
        new ConsoleRoutes(
            origins,
            logins,
            sources,
            new LiveLogs(sources, settings.managers().map(Managers::channels)));
    try {
      this.listener =
          HttpListener.start(
              settings.listen(),
              tls.map(Proofs::tls).orElseGet(() -> new HttpTls(Encryption.ofProcess())::guard),
              HttpLimits.ofProcess(),
              workers -> () -> routes.handler(workers));
    } catch (RuntimeException failure) {
      logins.close();
      sources.close();
      throw failure;
    }
    this.url =
        (tls.isPresent() ? "https" : HttpTls.scheme())
            + "://"
            + HostAndPort.fromParts(settings.listen().getHostString(), listener.port())
            + logins.linkSuffix();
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
    try {
      return start.apply(new Settings(store, loopback(port), Optional.empty(), channels, false));
    } catch (ListenFailure inUse) {
      return start.apply(new Settings(store, loopback(0), Optional.empty(), channels, false));
    }
  }

  /** A console with credentials must not lend them to everybody on its machine. */
  private static Logins.Mode mode(Settings settings) {
    if (settings.login().isPresent()) {
      return Logins.Mode.LOGIN;
    }
    boolean hasToken =
        Stream.of(System.getProperty("ordinal.token.file"), System.getenv("ORDINAL_TOKEN_FILE"))
            .anyMatch(file -> file != null && !file.isBlank());
    boolean hasCertificate = Encryption.ofProcess().credentials() != null;
    boolean hasCredentials =
        hasToken || hasCertificate || settings.managers().filter(Managers::signs).isPresent();
    return hasCredentials ? Logins.Mode.LINK : Logins.Mode.OPEN;
  }

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
  }

  private static Set<String> hosts(Settings settings) {
    Set<String> hosts = new HashSet<>(Set.of(settings.listen().getHostString()));
    settings.login().ifPresent(login -> hosts.addAll(login.hosts()));
    settings
        .login()
        .flatMap(Login::tls)
        .ifPresent(tls -> hosts.addAll(names(tls.chain().getFirst())));
    return hosts;
  }

  private static List<String> names(X509Certificate certificate) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names == null
          ? List.of()
          : names.stream()
              .filter(
                  name -> name.getFirst() instanceof Integer type && HOST_NAME_TYPES.contains(type))
              .map(name -> String.valueOf(name.get(1)))
              .toList();
    } catch (CertificateParsingException e) {
      throw new IllegalArgumentException(
          "the names in --tls-cert are damaged: " + e.getMessage(), e);
    }
  }

  /** The address of the first page. Without a login but with credentials, it has a secret. */
  @Override
  public String url() {
    return url;
  }

  /** Requests that wait for the store end first, so that the server need not wait for them. */
  @Override
  public void close() {
    sources.close();
    logins.close();
    listener.close();
  }
}
