package dev.ordinal.manager.remote;

import dev.ordinal.terminal.TlsOptions;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The managers, the access key and the cluster of a verb: a picocli mixin. */
public final class ManagerOptions extends TlsOptions {
  @Mixin private ManagerAccess access = new ManagerAccess();

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The cluster (default: ${DEFAULT-VALUE}).")
  private String cluster = "default";

  @Option(
      names = "--addresses",
      split = ",",
      paramLabel = "HOST:PORT",
      description = "Replicas of the store, which name its managers. In place of --manager.")
  private List<String> addresses = List.of();

  public String cluster() {
    return cluster;
  }

  /** The cluster at these managers; the caller closes it. */
  public RemoteCluster connect() {
    return addresses.isEmpty()
        ? access.connect(cluster)
        : access.connectByStore(addresses, cluster);
  }
}
