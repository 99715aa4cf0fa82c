package dev.ordinal.services.dns;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.dns.DnsListener;
import dev.ordinal.manager.dns.DnsResponder;
import dev.ordinal.manager.dns.ServiceNames;
import dev.ordinal.manager.model.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;

/** Answers DNS queries for the targets of all services in a store. */
public final class DnsServer implements AutoCloseable {
  /** The default domain of services. */
  public static final String DOMAIN = ServiceNames.DOMAIN;

  private final DnsListener listener;

  private DnsServer(DnsListener listener) {
    this.listener = listener;
  }

  /**
   * Starts the server.
   *
   * @param listen port 0: any free one
   * @param domain the domain of all services
   * @param latest returns the current state without blocking
   * @throws IOException if another program uses the port
   * @throws IllegalArgumentException if {@code domain} is not valid
   */
  public static DnsServer start(InetSocketAddress listen, String domain, Supplier<Catalog> latest)
      throws IOException {
    return new DnsServer(DnsListener.start(listen, responder(domain, latest)));
  }

  static DnsResponder responder(String domain, Supplier<Catalog> latest) {
    ServiceNames names = new ServiceNames(domain);
    return new DnsResponder((query, answer, own) -> {
      names.answer(query.getQuestion(), answer, new Stored(latest.get()), own);
      return answer;
    });
  }

  private record Stored(Catalog seen) implements ServiceNames.Services {
    @Override
    public long serial() {
      return seen.order();
    }

    @Override
    public boolean hasCluster(String name) {
      return seen.clusters().stream()
          .anyMatch(each -> each.isActive() && each.clusterName().equalsIgnoreCase(name));
    }

    @Override
    public List<List<Target>> targets(String cluster, String service) {
      return seen.servicesNamed(cluster, service).map(seen::targets).toList();
    }
  }

  public int port() {
    return listener.port();
  }

  @Override
  public void close() {
    listener.close();
  }
}
