package dev.ordinal.server.testing;

import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.ServerConfig;

/** Copies the configuration of a server with one part changed. */
public final class Configs {
  private Configs() {}

  public static ServerConfig withTls(ServerConfig usual, ServerConfig.Tls tls) {
    return with(usual, usual.addressing(), usual.consensus(), tls);
  }

  public static ServerConfig withConsensus(ServerConfig usual, ServerConfig.Consensus consensus) {
    return with(usual, usual.addressing(), consensus, usual.tls());
  }

  static ServerConfig withAddressing(ServerConfig usual, Addressing addressing) {
    return with(usual, addressing, usual.consensus(), usual.tls());
  }

  private static ServerConfig with(
      ServerConfig usual,
      Addressing addressing,
      ServerConfig.Consensus consensus,
      ServerConfig.Tls tls) {
    return new ServerConfig(
        usual.node(),
        addressing,
        consensus,
        usual.memory(),
        usual.clientLimits(),
        tls,
        usual.etcd(),
        usual.processors(),
        usual.poolMetrics());
  }
}
