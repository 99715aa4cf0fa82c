package dev.ordinal.agent.network.plan;

import com.google.common.primitives.Ints;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.network.Cidr;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.Listed;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster's network as one of its machines sees it.
 *
 * @param peers the other machines that have a subnet and an address
 * @param endpoints those of all services, as this machine's containers reach them
 * @param aliases their addresses, by ID
 */
public record Overlay(
    ClusterNetwork network,
    Site own,
    List<Site> peers,
    List<Listed.Endpoint> endpoints,
    SortedMap<String, String> aliases) {
  /** The VXLAN device. */
  public static final String TUNNEL = "ordinal-vx";

  /** The device of the Docker network. */
  public static final String BRIDGE = "ordinal-br";

  /** A machine, with its address outside the tunnel. */
  public record Site(String instance, String address, Cidr subnet, boolean hasJoined) {
    public String tunnelAddress() {
      return subnet.address(0);
    }

    public String gateway() {
      return subnet.address(1);
    }

    /** It follows from the subnet, so a reboot changes nothing for the peers. */
    String mac() {
      return "02:6f:"
          + HexFormat.ofDelimiter(":").formatHex(Ints.toByteArray((int) subnet.first()));
    }
  }

  /**
   * Returns the view of an instance; empty: it has no place in a network.
   *
   * @param unreachable the instances whose tasks get requests only if a service has no others
   */
  public static Optional<Overlay> of(
      Directory directory, String instance, Set<String> unreachable) {
    ClusterNetwork network = directory.settings().features().network();
    List<Site> sites = directory.all(Listed.Member.class).flatMap(Overlay::site).toList();
    Site own =
        sites.stream().filter(each -> each.instance().equals(instance)).findAny().orElse(null);
    if (network == null || own == null) {
      return Optional.empty();
    }
    Set<String> served =
        directory
            .all(Listed.Endpoint.class)
            .filter(each -> each.ready() && !unreachable.contains(each.instance()))
            .map(Listed.Endpoint::service)
            .collect(Collectors.toSet());
    SortedMap<String, String> aliases = new TreeMap<>();
    directory
        .all(Listed.Alias.class)
        .filter(each -> network.virtual().contains(each.address()))
        .forEach(each -> aliases.put(each.id(), each.address()));
    return Optional.of(
        new Overlay(
            network,
            own,
            sites.stream().filter(each -> !each.address().equals(own.address())).toList(),
            directory
                .all(Listed.Endpoint.class)
                .map(each ->
                    seenFrom(
                        own,
                        each,
                        unreachable.contains(each.instance()) && served.contains(each.service())))
                .toList(),
            aliases));
  }

  private static Stream<Site> site(Listed.Member member) {
    String address = member.address();
    Cidr subnet = member.subnet();
    return address == null || subnet == null || !Cidr.isAddress(address)
        ? Stream.empty()
        : Stream.of(new Site(member.instance(), address, subnet, member.hasJoined()));
  }

  /** A container has its own loopback, and reaches the host ports of its machine at the gateway. */
  private static Listed.Endpoint seenFrom(Site own, Listed.Endpoint endpoint, boolean isSkipped) {
    Target target = endpoint.target();
    boolean isOnLoopback =
        endpoint.instance().equals(own.instance()) && Cidr.LOOPBACK.contains(target.address());
    return new Listed.Endpoint(
        endpoint.service(),
        endpoint.instance(),
        isOnLoopback
            ? new Target(target.task(), own.gateway(), target.port(), null, target.ports())
            : target,
        endpoint.ready() && !isSkipped,
        endpoint.discovery(),
        endpoint.routes());
  }

  /** Returns why an instance has no place in the network; empty: it may still get one. */
  public static Optional<String> obstacle(Directory directory, String instance) {
    List<Listed.Member> members = directory.all(Listed.Member.class).toList();
    ClusterNetwork network = directory.settings().features().network();
    if (members.stream()
        .anyMatch(each -> each.instance().equals(instance) && each.address() == null)) {
      return Optional.of("it needs an IPv4 address in the attribute " + Attribute.ADDRESS);
    }
    return network != null && members.size() > network.subnets().size()
        ? Optional.of(
            "%s has no free subnet; deregister an instance, or choose a larger --range"
                .formatted(network.range()))
        : Optional.empty();
  }
}
