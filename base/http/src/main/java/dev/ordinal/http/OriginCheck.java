package dev.ordinal.http;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Recognizes requests that a foreign web page has caused. A browser can reach ports that the page's
 * author cannot.
 *
 * <p>The header {@code Origin} reveals a cross-site request. The header {@code Host} reveals DNS
 * rebinding, by which a page reaches a server under the page's own name.
 */
public final class OriginCheck {
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");

  private final Set<String> names;
  private final boolean isForPrograms;

  private OriginCheck(Set<String> names, boolean isForPrograms) {
    this.names =
        names.stream()
            .map(name -> name.toLowerCase(Locale.ROOT))
            .collect(Collectors.toUnmodifiableSet());
    this.isForPrograms = isForPrograms;
  }

  /**
   * For a server of pages. A request must name exactly one host: loopback, or one of {@code names}.
   * In a name, {@code *.} matches one label.
   */
  public static OriginCheck forBrowsers(Set<String> names) {
    return new OriginCheck(names, false);
  }

  /** For an API. A request may name loopback, {@code name}, any IP address, or no host. */
  public static OriginCheck forPrograms(String name) {
    return new OriginCheck(Set.of(name), true);
  }

  /** Whether the request has an origin. A browser sends one with every POST. */
  public static boolean isFromPage(HttpHeaders headers) {
    return headers.contains(HttpHeaderNames.ORIGIN);
  }

  /**
   * Whether a page opens this websocket. Browsers let any page open one to any address. They never
   * send an empty origin, but a websocket library may.
   */
  public static boolean isSocketFromPage(HttpHeaders headers) {
    return !headers.get(HttpHeaderNames.ORIGIN, "").isEmpty();
  }

  /** Whether a page of another origin sent the request. Another port is another origin. */
  public static boolean isCrossOrigin(HttpHeaders headers) {
    String site = headers.get("Sec-Fetch-Site", "none");
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    String host = headers.get(HttpHeaderNames.HOST);
    boolean isOwnOrigin =
        origin == null || origin.equals("http://" + host) || origin.equals("https://" + host);
    return !isOwnOrigin || !(site.equals("same-origin") || site.equals("none"));
  }

  /** Whether the request names this server. Any port is allowed, so that tunnels work. */
  public boolean acceptsHost(HttpHeaders headers) {
    List<String> given = headers.getAll(HttpHeaderNames.HOST);
    if (isForPrograms) {
      return given.isEmpty() || isOwn(given.getFirst());
    }
    return given.size() == 1 && isOwn(given.getFirst());
  }

  private boolean isOwn(String authority) {
    try {
      String host = HostAndPort.fromString(authority).getHost().toLowerCase(Locale.ROOT);
      return LOOPBACK.contains(host)
          || names.contains(host)
          || (isForPrograms ? InetAddresses.isInetAddress(host) : matchesWildcard(host));
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  private boolean matchesWildcard(String host) {
    int dot = host.indexOf('.');
    return dot > 0 && names.contains("*" + host.substring(dot));
  }
}
