package dev.ordinal.server.testing;

import dev.ordinal.server.config.ServerConfig;

/** Copies the configuration of a server with one part changed. */
public final class Configs {
  private Configs() {}

  public static ServerConfig withTls(ServerConfig usual, ServerConfig.Tls tls) {
    return with(usual, usual.consensus(), tls);
  }

  public static ServerConfig withConsensus(ServerConfig usual, ServerConfig.Consensus consensus) {
    return with(usual, consensus, usual.tls());
  }

  private static ServerConfig with(
      ServerConfig usual, ServerConfig.Consensus consensus, ServerConfig.Tls tls) {
    return new ServerConfig(
        usual.node(),
        usual.addressing(),
        consensus,
        usual.memory(),
        usual.clientLimits(),
        tls,
        usual.etcd(),
        usual.processors(),
        usual.poolMetrics());
  }
}
