package dev.ordinal.agent.network.plan;

import com.google.common.collect.ImmutableMap;
import dev.ordinal.manager.network.Cidr;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.Listed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The packet rules of a machine. One table of nftables filters and translates. An accept there
 * cannot undo a drop elsewhere, so a few rules of iptables let the same packets past Docker's.
 *
 * @param bridges the devices of the Docker networks that tasks in the mode bridge use
 * @param fallback the DNS server of containers while the agent does not run
 */
public record Firewall(Overlay overlay, List<String> bridges, Optional<String> fallback) {
  public static final String TABLE = "ordinal";

  /** Above the ports that Linux gives to connections, so that it is free after a restart. */
  public static final int METADATA_PORT_MIN = 61_679;

  public static final int METADATA_PORT_MAX = 61_778;

  /** Deletes the table, whether it exists or not. */
  public static final String REMOVAL = "add table ip ordinal\ndelete table ip ordinal\n";

  /** Sends the containers' queries to the fallback. */
  public static final String RESIGNATION = "flush set ip ordinal answering\n";

  /** Sends them to the agent. That ends by itself, in case the agent is killed. */
  public static final String CLAIM =
      RESIGNATION + "add element ip ordinal answering { 53 timeout 10s }\n";

  private static final String MARK = "ordinal-network-";
  private static final String DOCKER_USER = "DOCKER-USER";
  private static final String FORWARD = "FORWARD";

  private static final String SCRIPT =
      """
      add table ip ordinal
      flush table ip ordinal
      table ip ordinal {
        set answering { type inet_service; flags timeout; }
        chain arrive {
          type filter hook prerouting priority -301; policy accept;
          iifname $tunnel ip daddr $subnet ip saddr $range accept
          iifname $tunnel drop
          iifname $inside accept
          ip daddr $range drop
          ip saddr $range drop
        }
        chain input {
          type filter hook input priority -1; policy accept;
          udp dport $port ip saddr $members iifname != $inside accept
          udp dport $port drop
        }
        chain forward {
          type filter hook forward priority -1; policy accept;
          udp dport $port ip daddr $members drop
          ip daddr $virtual jump refuse
          tcp flags & syn == syn ip daddr $range tcp option maxseg size set rt mtu
        }
        chain output {
          type filter hook output priority -1; policy accept;
          ip daddr $virtual ip daddr != $resolvers jump refuse
        }
        chain refuse {
          meta l4proto tcp reject with tcp reset
          reject
        }
        chain forwarded {
          type nat hook prerouting priority -101; policy accept;
          ip daddr $virtual jump translate
        }
        chain own {
          type nat hook output priority -101; policy accept;
          ip daddr $virtual jump translate
        }
        chain leave {
          type nat hook postrouting priority 99; policy accept;
          ip saddr $range ip daddr != $range masquerade
          oifname $tunnel ip saddr != $subnet masquerade
          ip saddr $subnet ip daddr $subnet ct status dnat masquerade
        }
        chain translate {
      %s
        }
      }
      """;

  /** Returns the script that replaces the rules of the table in one transaction. */
  public String script() {
    ClusterNetwork network = overlay.network();
    Map<String, Object> values =
        ImmutableMap.of(
            "range",
            network.range(),
            "virtual",
            network.virtual(),
            "resolvers",
            network.resolvers(),
            "subnet",
            overlay.own().subnet(),
            "port",
            network.port(),
            "tunnel",
            quoted(Overlay.TUNNEL),
            "inside",
            set(
                Stream.concat(Stream.of("lo", Overlay.BRIDGE), bridges.stream())
                    .map(Firewall::quoted)),
            "members",
            set(
                Stream.concat(Stream.of(overlay.own()), overlay.peers().stream())
                    .map(Overlay.Site::address)));
    StringBuilder script = new StringBuilder();
    values.forEach((name, value) -> script.append("define " + name + " = " + value + "\n"));
    return script.append(SCRIPT.replace("%s", String.join("\n", translations()))).toString();
  }

  private List<String> translations() {
    List<String> rules = new ArrayList<>();
    for (String protocol : List.of("udp", "tcp")) {
      String query = "ip daddr $resolvers " + protocol + " dport ";
      rules.add(
          query
              + (fallback.isPresent() ? "@answering" : "53")
              + " dnat to :"
              + ClusterNetwork.RESOLVER_PORT);
      fallback.ifPresent(server -> rules.add(query + "53 dnat to " + server));
    }
    backends()
        .forEach((match, targets) ->
            rules.add(
                "%s dnat ip addr . port to numgen inc mod %s map %s"
                    .formatted(
                        match,
                        targets.size(),
                        set(
                            IntStream.range(0, targets.size())
                                .mapToObj(index -> index + " : " + targets.get(index))))));
    return rules;
  }

  /** Returns the targets for each port of an alias. They all belong to one service. */
  private SortedMap<String, List<String>> backends() {
    SortedMap<String, List<String>> backends = new TreeMap<>();
    Map<String, String> owners = new HashMap<>();
    for (Listed.Endpoint endpoint : overlay.endpoints()) {
      String address = endpoint.target().address();
      for (Listed.Route route : endpoint.routes()) {
        String alias = overlay.aliases().get(route.alias());
        String match = "ip daddr %s tcp dport %s".formatted(alias, route.port());
        // Other agents have reported these values, and one bad rule would fail the whole script.
        boolean isValid =
            alias != null
                && Cidr.isAddress(address)
                && !Cidr.LOOPBACK.contains(address)
                && route.targetPort() > 0
                && route.targetPort() <= Character.MAX_VALUE;
        if (isValid
            && endpoint.ready()
            && owners.computeIfAbsent(match, _ -> endpoint.service()).equals(endpoint.service())) {
          backends
              .computeIfAbsent(match, _ -> new ArrayList<>())
              .add(address + " . " + route.targetPort());
        }
      }
    }
    // Each load restarts the turns of all aliases, so they must not always begin at one task.
    int shift = backends.hashCode();
    backends.values().forEach(targets -> Collections.rotate(targets, shift));
    return backends;
  }

  private static String quoted(String device) {
    return '"' + device + '"';
  }

  private static String set(Stream<String> elements) {
    return elements.distinct().collect(Collectors.joining(", ", "{ ", " }"));
  }

  /**
   * Returns the arguments of the calls of iptables that add the missing rules, and delete outdated
   * ones. Traffic to the outside still passes the operator's rules.
   *
   * @param present the output of {@code iptables -S}
   */
  public List<String> iptablesCommands(List<String> present) {
    // Docker has no such chain in its nftables mode, and a flush removes the jump.
    String first =
        present.contains("-A FORWARD -j " + DOCKER_USER) ? "-I " + DOCKER_USER : "-I " + FORWARD;
    String known = " -m conntrack --ctstate RELATED,ESTABLISHED";
    List<String> rules =
        new ArrayList<>(
            List.of(
                first + " -i " + Overlay.TUNNEL,
                first + " -o " + Overlay.TUNNEL,
                first + " -i " + Overlay.BRIDGE + known + ",DNAT",
                first + " -o " + Overlay.BRIDGE + known,
                "-A " + FORWARD + " -i " + Overlay.BRIDGE,
                "-A " + FORWARD + " -o " + Overlay.BRIDGE + known + ",DNAT",
                "-I INPUT -d " + overlay.network().resolvers() + known + ",DNAT",
                "-I INPUT -m conntrack --ctstate DNAT --ctorigdst " + overlay.network().virtual(),
                "-I INPUT -i " + Overlay.TUNNEL + " -p udp --dport " + ClusterNetwork.PROBE_PORT));
    bridges.forEach(device -> rules.add(first + " -i " + device + " -o " + Overlay.BRIDGE));
    String metadata = " -p tcp --dport " + METADATA_PORT_MIN + ":" + METADATA_PORT_MAX;
    Stream.concat(Stream.of(Overlay.BRIDGE), bridges.stream())
        .forEach(device -> rules.add("-I INPUT -i " + device + metadata));
    return changes(present, rules);
  }

  /** Returns the calls that delete all these rules. */
  public static List<String> iptablesRemoval(List<String> present) {
    return changes(present, List.of());
  }

  /** A rule is known by its comment, because iptables prints it in other words. */
  private static List<String> changes(List<String> present, List<String> rules) {
    Stream<String> added =
        rules.stream()
            .filter(rule -> present.stream().noneMatch(line -> line.contains(mark(rule))))
            .map(rule -> rule + " -m comment --comment " + mark(rule) + " -j ACCEPT");
    Stream<String> deleted =
        present.stream()
            .filter(line ->
                line.contains(MARK) && rules.stream().map(Firewall::mark).noneMatch(line::contains))
            .map(line -> line.replaceFirst("-A", "-D").replace("\"", ""));
    return Stream.concat(added, deleted).toList();
  }

  private static String mark(String rule) {
    return MARK + HexFormat.of().toHexDigits(rule.hashCode());
  }
}
