package dev.ordinal.manager.program;

import dev.ordinal.terminal.StoreOptions;
import picocli.CommandLine.Option;

/** A store and one of its clusters: a picocli mixin. */
public class ClusterOptions extends StoreOptions {
  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The cluster (default: ${DEFAULT-VALUE}).")
  private String cluster = "default";

  public String cluster() {
    return cluster;
  }
}
