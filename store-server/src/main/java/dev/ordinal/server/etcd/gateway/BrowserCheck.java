package dev.ordinal.server.etcd.gateway;

import com.google.common.base.Ascii;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * Keeps web pages away from the store. A browser can reach a port that the page's author cannot.
 */
final class BrowserCheck {
  private final String advertisedHost;

  BrowserCheck(String advertisedHost) {
    this.advertisedHost = advertisedHost;
  }

  /** Why the request is refused; null if it is not. */
  @Nullable String objection(HttpHeaders headers, Attributes connection) {
    // A browser sends it with every POST, and this port serves no page of its own.
    if (headers.contains(HttpHeaderNames.ORIGIN)) {
      return "requests of web pages are refused: this one has the header Origin";
    }
    // With DNS rebinding, a page reaches loopback under its own name. TLS would expose that.
    boolean exposed =
        connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION) == null
            && connection.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR) instanceof InetSocketAddress local
            && local.getAddress().isLoopbackAddress();
    String host = headers.get(HttpHeaderNames.HOST);
    return exposed && host != null && !isOwn(host)
        ? "on loopback, the header Host must be localhost, an IP address, or the host of"
            + " --advertise-etcd"
        : null;
  }

  private boolean isOwn(String header) {
    try {
      String host = HostAndPort.fromString(header).getHost();
      return InetAddresses.isInetAddress(host)
          || Ascii.equalsIgnoreCase(host, "localhost")
          || Ascii.equalsIgnoreCase(host, advertisedHost);
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }
}
