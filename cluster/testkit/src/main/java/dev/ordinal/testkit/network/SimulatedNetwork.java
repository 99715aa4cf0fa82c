package dev.ordinal.testkit.network;

import dev.ordinal.manager.http.RequestHandlers;
import dev.ordinal.manager.http.SignedRequest;
import dev.ordinal.testkit.loop.SimulatedProcess;
import java.net.URI;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The managers that listen, by their addresses. */
public final class SimulatedNetwork {

  private final Map<String, Server> servers = new HashMap<>();

  /**
   * One run of a manager.
   *
   * @param resets each tells the other end of one open connection that it has broken
   */
  record Server(SimulatedProcess process, RequestHandlers handlers, Set<Runnable> resets) {}

  /** Passes the requests for {@code address} to {@code handlers}, until their process is killed. */
  public void listen(URI address, SimulatedProcess process, RequestHandlers handlers) {
    Server server = new Server(process, handlers, new LinkedHashSet<>());
    servers.put(address.getAuthority(), server);
    process.onKill(() -> {
      servers.remove(address.getAuthority());
      List.copyOf(server.resets()).forEach(Runnable::run);
    });
  }

  Optional<Server> server(URI address) {
    return Optional.ofNullable(servers.get(address.getAuthority()));
  }

  /** A request as its server sees it. */
  static SignedRequest received(
      String method, URI uri, Map<String, List<String>> headers, String body) {
    Map<String, List<String>> lowered = new TreeMap<>();
    headers.forEach((name, values) -> lowered.put(name.toLowerCase(Locale.ROOT), values));
    lowered.put("host", List.of(uri.getAuthority()));
    String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
    String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
    return new SignedRequest(method, path + query, lowered, body);
  }
}
