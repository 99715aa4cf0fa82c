package dev.ordinal.manager.network;

import com.google.common.base.Preconditions;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a cluster's network. The first /24 of its range has the resolvers, the rest of
 * the first /21 has the aliases of Service Connect, and each further /24 is the subnet of a
 * machine.
 *
 * @param port the UDP port of VXLAN
 * @param mtu of the tunnel; 0: each machine derives it from its interface
 * @param publishesAll whether {@code awsvpc} tasks also publish their private ports
 * @param closedAt when it was turned off. It stays until the tasks from before have ended
 */
public record ClusterNetwork(
    Cidr range, int port, int mtu, boolean publishesAll, @Nullable Moment closedAt) {
  public static final int PORT = 7789;

  /** Agents probe each other at this UDP port, inside the tunnel. */
  public static final int PROBE_PORT = 7790;

  /** Resolvers listen here, because another DNS server of the machine may have port 53. */
  public static final int RESOLVER_PORT = 7791;

  public static final int MTU_MAX = 8_950;
  private static final int MTU_MIN = 576;
  private static final int SUBNET_BITS = 24;
  private static final int VIRTUAL_BITS = 21;
  private static final int RANGE_BITS_MIN = 12;
  private static final int RANGE_BITS_MAX = 20;
  private static final int USUAL_BITS = 14;

  /** 10.0.0.0/8 has this many usual ranges, and 10.200.0.0/14 is the preferred one. */
  private static final int USUAL_RANGES = 64;

  private static final int PREFERRED_RANGE = 50;

  private static final List<Cidr> PRIVATE =
      Stream.of("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10")
          .map(Cidr::of)
          .toList();

  /** The offsets of tasks in a subnet. The tunnel has 0, and the gateway 1. */
  public static final Pool.Terms TASKS = new Pool.Terms(2, 255, Duration.ofMinutes(1));

  /** The offsets of the namespaces' resolvers in the range. Tasks without a namespace ask 1. */
  public static final Pool.Terms RESOLVERS = new Pool.Terms(2, 255, Duration.ofMinutes(10));

  /** The offsets of aliases in the range. */
  public static final Pool.Terms ALIASES = new Pool.Terms(256, 2_048, Duration.ofMinutes(10));

  public ClusterNetwork {
    Preconditions.checkArgument(
        range.bits() >= RANGE_BITS_MIN
            && range.bits() <= RANGE_BITS_MAX
            && PRIVATE.stream().anyMatch(each -> each.contains(range)),
        "the range is a /%s to /%s within one of %s, not %s",
        RANGE_BITS_MIN,
        RANGE_BITS_MAX,
        PRIVATE,
        range);
    Preconditions.checkArgument(
        mtu == 0 || (mtu >= MTU_MIN && mtu <= MTU_MAX),
        "the MTU is 0 or from %s to %s, not %s",
        MTU_MIN,
        MTU_MAX,
        mtu);
    Preconditions.checkArgument(
        port != PROBE_PORT && port != RESOLVER_PORT,
        "agents use the port %s themselves; choose another",
        port);
  }

  public static ClusterNetwork in(Cidr range) {
    return new ClusterNetwork(range, PORT, 0, false, null);
  }

  /** Returns a range that overlaps none of {@code taken}, if there is one. */
  public static Optional<Cidr> freeRange(Collection<Cidr> taken) {
    return IntStream.range(0, USUAL_RANGES)
        .mapToObj(
            step -> PRIVATE.getFirst().part(USUAL_BITS, (PREFERRED_RANGE + step) % USUAL_RANGES))
        .filter(range -> taken.stream().noneMatch(range::overlaps))
        .findFirst();
  }

  /** Whether new tasks join it. */
  public boolean isOpen() {
    return closedAt == null;
  }

  /** The numbers of the machines' subnets. */
  public Pool.Terms subnets() {
    return new Pool.Terms(
        1 << (SUBNET_BITS - VIRTUAL_BITS),
        1 << (SUBNET_BITS - range.bits()),
        Duration.ofMinutes(10));
  }

  public Cidr subnet(int number) {
    return range.part(SUBNET_BITS, number);
  }

  public Cidr resolvers() {
    return subnet(0);
  }

  /** The resolver of tasks without a namespace. */
  public String plainResolver() {
    return range.address(1);
  }

  /** The addresses of resolvers and aliases, which each machine serves for itself. */
  public Cidr virtual() {
    return range.part(VIRTUAL_BITS, 0);
  }

  /** The address of a task in this network, once its agent has reported it. */
  public Optional<String> addressOf(Task task) {
    return task.progress().containers().stream()
        .flatMap(container -> container.runtime().networkInterfaces().stream())
        .flatMap(each -> Stream.ofNullable(each.privateIpv4Address()))
        .filter(range::contains)
        .findFirst();
  }
}
