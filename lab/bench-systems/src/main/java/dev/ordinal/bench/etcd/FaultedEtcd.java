package dev.ordinal.bench.etcd;

import dev.ordinal.bench.faults.FaultedStore;
import dev.ordinal.bench.faults.Hosts;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** etcd with its default timeouts, and with pre-votes, which are the default since 3.5. */
public final class FaultedEtcd implements FaultedStore {
  private static final int CLIENT_PORT = 2379;
  private static final int PEER_PORT = 2380;

  private Path program = Path.of("etcd");
  private int clients;

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public String locate(@Nullable Path etcd) {
    EtcdProgram found = EtcdProgram.find(etcd);
    program = found.path();
    return found.version();
  }

  @Override
  public List<List<String>> prepare(List<Path> folders) {
    return Hosts.NODES.stream().map(node -> command(node, folders.get(node - 1))).toList();
  }

  private List<String> command(int node, Path folder) {
    return List.of(
        program.toString(),
        "--name=node-" + node,
        "--data-dir=" + folder,
        "--pre-vote",
        "--listen-client-urls=" + url(node, CLIENT_PORT),
        "--advertise-client-urls=" + url(node, CLIENT_PORT),
        "--listen-peer-urls=" + url(node, PEER_PORT),
        "--initial-advertise-peer-urls=" + url(node, PEER_PORT),
        Hosts.NODES.stream()
            .map(each -> "node-%d=%s".formatted(each, url(each, PEER_PORT)))
            .collect(Collectors.joining(",", "--initial-cluster=", "")));
  }

  private static String url(int node, int port) {
    return "http://%s:%d".formatted(Hosts.address(node), port);
  }

  @Override
  public Client connect() {
    return new RoundRobinClient(
        Hosts.NODES.stream().map(Hosts::address).toList(), CLIENT_PORT, clients++);
  }
}
