package dev.ordinal.bench.faults;

import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.local.HostCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Three network namespaces on a bridge with jumbo frames. This process is the clients' host, and
 * must be in a {@link PrivateNetwork}.
 */
public final class Hosts implements AutoCloseable {
  /** The hosts of the replicas. */
  public static final List<Integer> NODES = List.of(1, 2, 3);

  /** The host of the clients. */
  static final int CLIENTS = 100;

  /** Without segmentation offload, packets have their real size on the bridge. */
  private static final String JUMBO = "mtu 9000 gso_max_segs 1";

  /** Each keeps a namespace alive, at most until this process ends. */
  private final List<Process> holders = new ArrayList<>();

  Hosts() throws IOException {
    run(
        CLIENTS,
        "ip link set lo up; ip link add lan type bridge; ip address add %s/24 dev lan"
            .formatted(address(CLIENTS)));
    for (int node : NODES) {
      add(node);
    }
    run(CLIENTS, "ip link set lan up " + JUMBO);
    for (int host : all()) {
      run(host, "nft 'table ip faults { chain in { type filter hook input priority 0; }; }'");
    }
  }

  private void add(int node) throws IOException {
    Process holder = new ProcessBuilder("unshare", "--net", "sh", "-c", "echo; exec cat").start();
    holders.add(holder);
    if (holder.getInputStream().read() < 0) {
      throw new SystemFailure("unshare cannot create a network namespace");
    }
    run(
        CLIENTS,
        "ip link add port%d type veth peer name eth0 netns %d".formatted(node, holder.pid()));
    run(CLIENTS, "ip link set port%d master lan up %s".formatted(node, JUMBO));
    run(
        node,
        "ip link set lo up; ip address add %s/24 dev eth0; ip link set eth0 up %s"
            .formatted(address(node), JUMBO));
  }

  /** The IP address of a host. */
  public static String address(int host) {
    return "10.77.0." + host;
  }

  /** The hosts of the replicas and of the clients. */
  static List<Integer> all() {
    return Stream.concat(NODES.stream(), Stream.of(CLIENTS)).toList();
  }

  /** The command that runs {@code command} on {@code host}, in the same process. */
  List<String> on(int host, List<String> command) {
    if (host == CLIENTS) {
      return command;
    }
    String namespace = "--net=/proc/%d/ns/net".formatted(holders.get(host - 1).pid());
    return Stream.concat(Stream.of("nsenter", namespace), command.stream()).toList();
  }

  /** Silently drops {@code percent} of the packets in one direction. */
  void drop(int from, int to, int percent) {
    String some = percent < 100 ? "numgen random mod 100 lt " + percent : "";
    run(to, "nft add rule ip faults in ip saddr %s %s drop".formatted(address(from), some));
  }

  /** The switch port of {@code node} silently drops frames of over 1,500 bytes. */
  void dropJumboFrames(int node) {
    run(CLIENTS, "ip link set port%d mtu 1500".formatted(node));
  }

  private void run(int host, String script) {
    try {
      String _ =
          HostCommand.run("", on(host, List.of("sh", "-ec", "PATH=$PATH:/usr/sbin; " + script)));
    } catch (IllegalStateException e) {
      throw new SystemFailure(
          "cannot set up the network, which needs iproute2 and nftables: " + e.getMessage());
    }
  }

  @Override
  public void close() {
    NODES.forEach(node -> run(CLIENTS, "ip link delete port" + node));
    run(CLIENTS, "ip link delete lan; nft delete table ip faults");
    holders.forEach(Process::destroy);
  }
}
