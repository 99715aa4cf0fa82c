package dev.ordinal.agent.network;

import com.google.common.base.Splitter;
import dev.ordinal.agent.network.plan.Firewall;
import dev.ordinal.agent.network.plan.Links;
import dev.ordinal.agent.network.plan.Overlay;
import dev.ordinal.manager.network.Cidr;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the network of the machine, and changes what differs from a plan. */
final class Kernel {
  private static final Logger LOG = LoggerFactory.getLogger(Kernel.class);
  private static final Pattern ADDRESS = Pattern.compile("\\d+(\\.\\d+){3}");
  private static final String IPTABLES = "iptables";

  private final NetworkHost host;

  /** The script that was loaded last, and how nftables has listed its result. */
  private String script = "";

  private String listing = "";

  Kernel(NetworkHost host) {
    this.host = host;
  }

  /** Why this agent cannot set up a network with this range; empty: it can try. */
  Optional<String> obstacle(Cidr range) throws IOException, InterruptedException {
    if (!Stream.of("ip", "bridge", "nft").allMatch(host::isInstalled)) {
      return Optional.of("it needs Linux with ip, bridge and nft; install iproute2 and nftables");
    }
    try {
      String _ = run("nft list tables", "");
    } catch (IOException refused) {
      return Optional.of(
          "its agent must run as root, on a kernel with nftables: " + refused.getMessage());
    }
    List<JsonNode> routes = routes().toList();
    List<JsonNode> foreign =
        routes.stream()
            .filter(route ->
                !isOwn(route)
                    && !List.of(Overlay.BRIDGE, Overlay.TUNNEL).contains(text(route, "dev")))
            .toList();
    List<String> peers = new ArrayList<>(host.nameServers().all());
    foreign.forEach(route -> peers.add(text(route, "gateway")));
    // Once the machine has joined, its connections may be those with tasks.
    if (foreign.size() == routes.size() && host.isInstalled("ss")) {
      ADDRESS
          .matcher(run("ss -Htn state established", ""))
          .results()
          .forEach(each -> peers.add(each.group()));
    }

    return Stream.concat(
            foreign.stream()
                .flatMap(route -> usedPart(route, range).stream())
                .map(used -> "it has a route to " + used),
            peers.stream().filter(range::contains).map(peer -> "it talks to " + peer))
        .findFirst()
        .map(use -> use + "; choose other addresses with 'ordinal cluster network --range'");
  }

  /**
   * A wider route through a gateway, such as the default, does not show that addresses are in use.
   */
  private static Optional<Cidr> usedPart(JsonNode route, Cidr range) {
    boolean isOfInterface = text(route, "protocol").equals("kernel");
    return Cidr.parse(text(route, "dst"))
        .filter(target -> isOfInterface ? range.overlaps(target) : range.contains(target));
  }

  /** Returns the MTU of the interface that has this address. */
  static OptionalInt mtuAt(String address) throws IOException {
    NetworkInterface device = NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address));
    return device == null ? OptionalInt.empty() : OptionalInt.of(device.getMTU());
  }

  /** Sets up the tunnel and the routes. */
  void apply(Links wanted) throws IOException, InterruptedException {
    Links present = links();
    batch("ip", present.ipCommands(wanted));
    batch("bridge", present.bridgeCommands(wanted));
  }

  /** Loads the rules, unless they are still as they were loaded. */
  void apply(Firewall wanted) throws IOException, InterruptedException {
    String next = wanted.script();
    boolean isDamaged = !script.isEmpty() && !listing.equals(list());
    if (isDamaged) {
      LOG.atWarn().log("another program has changed the network's table; restoring it");
    }
    if (isDamaged || !next.equals(script)) {
      load(next + Firewall.CLAIM);
      listing = list();
      script = next;
    }
    iptables(wanted::iptablesCommands);
  }

  /** Lets a task reach itself through an alias, where the kernel filters bridged packets. */
  void allowHairpin() throws IOException, InterruptedException {
    List<String> lines =
        json("ip -j -d link show master " + Overlay.BRIDGE)
            .filter(port -> !port.at("/linkinfo/info_slave_data/hairpin").asBoolean(false))
            .map(port -> "link set dev %s hairpin on".formatted(text(port, "ifname")))
            .toList();
    try {
      batch("bridge", lines);
    } catch (IOException gone) {
      LOG.atDebug().setCause(gone).log("a task has ended before its port was set up");
    }
  }

  /** Removes all that the agent has set up. */
  void clear() throws IOException, InterruptedException {
    apply(Links.NONE);
    iptables(Firewall::iptablesRemoval);
    load(Firewall.REMOVAL);
    script = "";
  }

  /** Runs a script of nftables. Any thread may call this. */
  void load(String text) throws IOException, InterruptedException {
    String _ = run("nft -f -", text);
  }

  private String list() throws InterruptedException {
    try {
      return run("nft --terse list table ip " + Firewall.TABLE, "");
    } catch (IOException missing) {
      return "";
    }
  }

  private void iptables(UnaryOperator<List<String>> changes)
      throws IOException, InterruptedException {
    if (host.isInstalled(IPTABLES)) {
      for (String arguments : changes.apply(run(IPTABLES + " -w -S", "").lines().toList())) {
        String _ = run(IPTABLES + " -w " + arguments, "");
      }
    }
  }

  private Links links() throws IOException, InterruptedException {
    SortedSet<String> routes =
        entries(
            routes().filter(Kernel::isOwn),
            route ->
                Links.route(
                    route.path("type").asString("unicast"),
                    Cidr.of(text(route, "dst")),
                    text(route, "gateway"),
                    text(route, "dev")));
    JsonNode device =
        json("ip -j -d address show type vxlan")
            .filter(each -> text(each, "ifname").equals(Overlay.TUNNEL))
            .findAny()
            .orElse(null);
    if (device == null) {
      return new Links(null, 0, new TreeSet<>(), new TreeSet<>(), routes, new TreeSet<>());
    }
    JsonNode vxlan = device.at("/linkinfo/info_data");
    boolean isUp =
        device.path("flags").valueStream().anyMatch(flag -> flag.asString().equals("UP"));
    return new Links(
        new Links.Tunnel(
            vxlan.path("id").asLong(0),
            vxlan.path("port").asInt(0),
            text(device, "address"),
            text(vxlan, "local")),
        isUp ? device.path("mtu").asInt() : 0,
        entries(
            device
                .path("addr_info")
                .valueStream()
                .filter(each -> text(each, "family").equals("inet")),
            each -> Links.address(text(each, "local"), each.path("prefixlen").asInt())),
        entries(
            json("ip -j -4 neighbour show nud permanent dev " + Overlay.TUNNEL),
            each -> Links.neighbour(text(each, "dst"), text(each, "lladdr"))),
        routes,
        entries(
            json("bridge -j fdb show dev " + Overlay.TUNNEL).filter(each -> each.has("dst")),
            each -> Links.forward(text(each, "mac"), text(each, "dst"))));
  }

  private Stream<JsonNode> routes() throws IOException, InterruptedException {
    return json("ip -j -4 route show table all");
  }

  private static boolean isOwn(JsonNode route) {
    return text(route, "protocol").equals(Links.PROTOCOL);
  }

  private static SortedSet<String> entries(Stream<JsonNode> all, Function<JsonNode, String> words) {
    return all.map(words).collect(Collectors.toCollection(TreeSet::new));
  }

  private static String text(JsonNode object, String field) {
    return object.path(field).asString("");
  }

  private Stream<JsonNode> json(String command) throws IOException, InterruptedException {
    return JsonMapper.shared().readTree(run(command, "")).valueStream();
  }

  private void batch(String program, List<String> lines) throws IOException, InterruptedException {
    if (!lines.isEmpty()) {
      String _ = run(program + " -force -batch -", String.join("\n", lines) + "\n");
    }
  }

  private String run(String command, String input) throws IOException, InterruptedException {
    try {
      return host.run(Splitter.on(' ').splitToList(command), input);
    } catch (IOException failed) {
      throw new IOException("'%s' fails: %s".formatted(command, failed.getMessage()), failed);
    }
  }
}
