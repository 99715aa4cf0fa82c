package dev.ordinal.console.server;

import com.google.common.net.HostAndPort;
import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.common.ListenFailure;
import dev.ordinal.console.access.Logins;
import dev.ordinal.console.http.ConsoleRoutes;
import dev.ordinal.console.http.Proofs;
import dev.ordinal.console.page.ExtraPages;
import dev.ordinal.console.source.Sources;
import dev.ordinal.http.HttpLimits;
import dev.ordinal.http.HttpListener;
import dev.ordinal.http.OriginCheck;
import dev.ordinal.local.LocalConsole;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
public final class ConsoleServer implements LocalConsole {
  /** The types of subject alternative names that are host names and IP addresses (RFC 5280). */
  private static final Set<Integer> HOST_NAME_TYPES = Set.of(2, 7);

  private final Sources sources;
  private final Logins logins;
  private final HttpListener listener;
  private final String url;

  /**
   * Where a console reads and listens, and who may enter.
   *
   * @param store addresses of replicas, as host:port
   */
  public record Settings(List<String> store, InetSocketAddress listen, Optional<Login> login) {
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

  /**
   * Starts a console. The store need not run yet.
   *
   * @throws ListenFailure if another program uses the port
   */
  public ConsoleServer(Settings settings, ExtraPages extra) {
    Optional<TlsCredentials> tls = settings.login().flatMap(Login::tls);
    OriginCheck origins = OriginCheck.forBrowsers(hosts(settings));
    this.sources = new Sources(settings.store(), extra.client());
    this.logins = new Logins(settings.store(), mode(settings, extra));
    ConsoleRoutes routes = new ConsoleRoutes(origins, logins, sources, extra);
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
   * Starts a console with the store's pages, on loopback and without a login.
   *
   * @param port it takes any free one if this is 0 or in use
   */
  public static ConsoleServer local(List<String> store, int port) {
    return onLoopback(
        port,
        listen ->
            new ConsoleServer(new Settings(store, listen, Optional.empty()), ExtraPages.NONE));
  }

  /** Starts a console at {@code port} of loopback, or at any free port if that is in use. */
  public static <T> T onLoopback(int port, Function<InetSocketAddress, T> start) {
    try {
      return start.apply(loopback(port));
    } catch (ListenFailure inUse) {
      return start.apply(loopback(0));
    }
  }

  /** A console with credentials must not lend them to everybody on its machine. */
  private static Logins.Mode mode(Settings settings, ExtraPages extra) {
    if (settings.login().isPresent()) {
      return Logins.Mode.LOGIN;
    }
    boolean hasToken =
        Stream.of(System.getProperty("ordinal.token.file"), System.getenv("ORDINAL_TOKEN_FILE"))
            .anyMatch(file -> file != null && !file.isBlank());
    boolean hasCertificate = Encryption.ofProcess().credentials() != null;
    boolean hasCredentials = hasToken || hasCertificate || extra.hasCredentials();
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
