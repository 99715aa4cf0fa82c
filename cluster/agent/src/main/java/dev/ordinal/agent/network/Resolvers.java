package dev.ordinal.agent.network;

import com.google.common.collect.Maps;
import dev.ordinal.agent.network.plan.NameIndex;
import dev.ordinal.manager.dns.DnsListener;
import dev.ordinal.manager.dns.DnsResponder;
import dev.ordinal.manager.network.ClusterNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The DNS servers of a machine's containers: one for each scope of names. */
final class Resolvers implements AutoCloseable {
  private final Upstream upstream;

  /** By address. */
  private final Map<String, DnsListener> listeners = new ConcurrentHashMap<>();

  private volatile @Nullable NameIndex index;

  Resolvers(Upstream upstream) {
    this.upstream = upstream;
  }

  /** Answers from this index from now on. */
  void follow(NameIndex newest) {
    index = newest;
  }

  /** Listens at just these addresses, which need their local route. */
  void listen(List<String> addresses) throws IOException {
    closeExcept(addresses);
    for (String address : addresses) {
      if (!listensAt(address)) {
        listeners.put(
            address,
            DnsListener.start(
                new InetSocketAddress(InetAddress.ofLiteral(address), ClusterNetwork.RESOLVER_PORT),
                new DnsResponder(
                    new ClusterZone(address, () -> Objects.requireNonNull(index), upstream))));
      }
    }
  }

  boolean listensAt(String address) {
    return listeners.containsKey(address);
  }

  private void closeExcept(List<String> kept) {
    Map<String, DnsListener> others =
        Maps.filterKeys(listeners, address -> !kept.contains(address));
    others.values().forEach(DnsListener::close);
    others.clear();
  }

  @Override
  public void close() {
    closeExcept(List.of());
  }
}
