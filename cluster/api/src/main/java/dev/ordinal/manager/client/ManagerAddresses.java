package dev.ordinal.manager.client;

import com.google.common.net.InetAddresses;
import dev.ordinal.common.Internal;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * All addresses of some managers, resolved once at the start. Java's HTTP client connects only to
 * the first address of a host name, so each further address gets a URL of its own.
 */
@Internal
public final class ManagerAddresses {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  private final List<URI> urls = new ArrayList<>();
  private final Map<InetAddress, String> names = new HashMap<>();

  public ManagerAddresses(List<URI> managers) {
    for (URI manager : managers) {
      urls.add(manager);
      for (InetAddress address : furtherAddresses(manager)) {
        String port = manager.getPort() < 0 ? "" : ":" + manager.getPort();
        String host = InetAddresses.toUriString(address);
        urls.add(URI.create(manager.getScheme() + "://" + host + port + manager.getRawPath()));
        names.putIfAbsent(address, manager.getHost());
      }
    }
  }

  private static List<InetAddress> furtherAddresses(URI manager) {
    if (manager.getHost() == null) {
      return List.of(); // The call reports the malformed URL.
    }
    if (!ProxySelector.getDefault().select(manager).contains(Proxy.NO_PROXY)) {
      return List.of(); // The proxy resolves the name.
    }
    try {
      return Arrays.stream(InetAddress.getAllByName(manager.getHost())).skip(1).toList();
    } catch (UnknownHostException reportedByTheCall) {
      return List.of();
    }
  }

  /** Returns the URLs in the order in which to try them. */
  public List<URI> urls() {
    return List.copyOf(urls);
  }

  /** Returns a client that expects the certificate of a host name at each of its addresses. */
  public HttpClient http(AwsEnvironment aws) {
    if (names.isEmpty()) {
      return aws.http(urls);
    }
    try (HttpClient usual = aws.http(urls)) {
      return HttpClient.newBuilder()
          .connectTimeout(CONNECT_TIMEOUT)
          .sslContext(new NamingSslContext(usual.sslContext(), this::nameOf))
          .build();
    }
  }

  private String nameOf(String host) {
    return InetAddresses.isInetAddress(host)
        ? names.getOrDefault(InetAddresses.forString(host), host)
        : host;
  }
}
