package dev.ordinal.agent.network.plan;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import dev.ordinal.manager.network.Cidr;
import dev.ordinal.manager.network.ClusterNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tunnel of a machine, and its entries in the kernel's tables. Each entry has the words that
 * add it and delete it.
 *
 * @param tunnel null: there is none
 * @param mtu that of the tunnel; 0: it is down
 * @param forwarding the entries for {@code bridge fdb}
 */
public record Links(
    @Nullable Tunnel tunnel,
    int mtu,
    SortedSet<String> addresses,
    SortedSet<String> neighbours,
    SortedSet<String> routes,
    SortedSet<String> forwarding) {
  /** Marks the routes of the agent. No routing daemon has this number. */
  public static final String PROTOCOL = "177";

  public static final Links NONE =
      new Links(
          null,
          0,
          ImmutableSortedSet.of(),
          ImmutableSortedSet.of(),
          ImmutableSortedSet.of(),
          ImmutableSortedSet.of());

  private static final int ETHERNET_MTU = 1_500;
  private static final int VXLAN_BYTES = 50;
  private static final String ON_TUNNEL = " dev " + Overlay.TUNNEL;

  /**
   * The settings that only a new device can change. It names no parent, so it outlives that.
   *
   * @param source the address that its packets come from; empty: the kernel chooses
   */
  public record Tunnel(long id, int port, String mac, String source) {}

  /**
   * Returns what a machine should have.
   *
   * @param interfaceMtu that of the interface with the machine's address; empty: it is behind NAT
   */
  public static Links wanted(Overlay overlay, OptionalInt interfaceMtu) {
    ClusterNetwork network = overlay.network();
    Overlay.Site own = overlay.own();
    SortedSet<String> neighbours = new TreeSet<>();
    SortedSet<String> forwarding = new TreeSet<>();
    // A process of the machine needs a route to an alias before the firewall can rewrite that.
    SortedSet<String> routes =
        new TreeSet<>(
            List.of(
                route("unreachable", network.range(), "", ""),
                route("local", network.resolvers(), "", "lo"),
                route("unicast", network.virtual(), "", Overlay.TUNNEL)));
    for (Overlay.Site peer : overlay.peers()) {
      neighbours.add(neighbour(peer.tunnelAddress(), peer.mac()));
      forwarding.add(forward(peer.mac(), peer.address()));
      routes.add(route("unicast", peer.subnet(), peer.tunnelAddress(), Overlay.TUNNEL));
    }
    return new Links(
        new Tunnel(
            network.range().first() >> Byte.SIZE,
            network.port(),
            own.mac(),
            interfaceMtu.isPresent() ? own.address() : ""),
        network.mtu() > 0
            ? network.mtu()
            : Math.min(ETHERNET_MTU, interfaceMtu.orElse(ETHERNET_MTU)) - VXLAN_BYTES,
        ImmutableSortedSet.of(address(own.tunnelAddress(), Integer.SIZE)),
        neighbours,
        routes,
        forwarding);
  }

  public static String address(String address, int bits) {
    return address + "/" + bits + ON_TUNNEL;
  }

  public static String neighbour(String address, String mac) {
    return address + " lladdr " + mac + ON_TUNNEL + " nud permanent";
  }

  public static String forward(String mac, String address) {
    return mac + ON_TUNNEL + " dst " + address;
  }

  /** The gateway and the device may be empty. */
  public static String route(String type, Cidr target, String gateway, String device) {
    return "%s %s proto %s".formatted(type, target, PROTOCOL)
        + (gateway.isEmpty() ? "" : " via " + gateway + " onlink")
        + (device.isEmpty() ? "" : " dev " + device);
  }

  /** Returns the lines for {@code ip -batch} that turn these links into the wanted ones. */
  public List<String> ipCommands(Links wanted) {
    List<String> lines = new ArrayList<>();
    Links kept = keptFor(wanted);
    if (tunnel != null && kept.tunnel == null) {
      lines.add("link delete " + Overlay.TUNNEL);
    }
    Tunnel next = wanted.tunnel;
    if (next != null && kept.tunnel == null) {
      lines.add(
          "link add %s address %s type vxlan id %s dstport %s nolearning"
                  .formatted(Overlay.TUNNEL, next.mac(), next.id(), next.port())
              + (next.source().isEmpty() ? "" : " local " + next.source()));
    }
    if (wanted.mtu != kept.mtu) {
      lines.add("link set %s mtu %s up".formatted(Overlay.TUNNEL, wanted.mtu));
    }
    lines.addAll(changes("address", kept.addresses, wanted.addresses));
    lines.addAll(changes("neighbour", kept.neighbours, wanted.neighbours));
    lines.addAll(changes("route", kept.routes, wanted.routes));
    return lines;
  }

  /** Returns the lines for {@code bridge -batch} that follow. */
  public List<String> bridgeCommands(Links wanted) {
    return changes("fdb", keptFor(wanted).forwarding, wanted.forwarding);
  }

  /** The kernel deletes the entries of a device with it. */
  private Links keptFor(Links wanted) {
    return Objects.equals(tunnel, wanted.tunnel)
        ? this
        : new Links(
            null,
            0,
            NONE.addresses,
            NONE.neighbours,
            Sets.filter(routes, route -> !route.endsWith(ON_TUNNEL)),
            NONE.forwarding);
  }

  private static List<String> changes(String table, Set<String> present, Set<String> wanted) {
    return Stream.concat(
            Sets.difference(present, wanted).stream().map(entry -> table + " delete " + entry),
            Sets.difference(wanted, present).stream().map(entry -> table + " replace " + entry))
        .toList();
  }
}
