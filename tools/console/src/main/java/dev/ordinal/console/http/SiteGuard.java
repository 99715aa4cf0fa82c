package dev.ordinal.console.http;

import com.google.common.net.HostAndPort;
import dev.ordinal.console.access.Denied;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Refuses requests that another site has caused. The check of the host stops DNS rebinding; the
 * checks of the origin stop cross-site reads and forged actions.
 *
 * @param hosts the names of the console beside those of loopback; {@code *.} matches one label
 */
public record SiteGuard(Set<String> hosts) {
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");

  public SiteGuard {
    hosts =
        hosts.stream()
            .map(host -> host.toLowerCase(Locale.ROOT))
            .collect(Collectors.toUnmodifiableSet());
  }

  /** For every request. Any port is allowed, so that tunnels work. */
  void checkHost(HttpHeaders headers) {
    List<String> given = headers.getAll(HttpHeaderNames.HOST);
    if (given.size() != 1 || !isOwn(given.getFirst())) {
      throw refusal(
          "The console does not answer to the host %s. Its option --host adds a name."
              .formatted(given));
    }
  }

  private boolean isOwn(String authority) {
    try {
      String host = HostAndPort.fromString(authority).getHost().toLowerCase(Locale.ROOT);
      int dot = host.indexOf('.');
      return LOOPBACK.contains(host)
          || hosts.contains(host)
          || (dot > 0 && hosts.contains("*" + host.substring(dot)));
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  /** For every request of data. Another port of the same host is another site. */
  void checkRead(HttpHeaders headers) {
    String site = headers.get("Sec-Fetch-Site", "none");
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    String host = headers.get(HttpHeaderNames.HOST);
    boolean isOwnOrigin =
        origin == null || origin.equals("http://" + host) || origin.equals("https://" + host);
    if (!isOwnOrigin || !(site.equals("same-origin") || site.equals("none"))) {
      throw refusal("The console takes requests only from its own pages.");
    }
  }

  /** For every request that changes something. No form of another site can send JSON. */
  void checkChange(HttpHeaders headers) {
    checkRead(headers);
    if (!headers.contains(HttpHeaderNames.ORIGIN)
        || !"application/json".equals(headers.get(HttpHeaderNames.CONTENT_TYPE))) {
      throw refusal("A change needs the console's Origin and the Content-Type application/json.");
    }
  }

  private static Denied refusal(String message) {
    return new Denied(Denied.Reason.FORBIDDEN, message);
  }
}
