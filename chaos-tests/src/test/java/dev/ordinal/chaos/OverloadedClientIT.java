package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.consensus.core.Quota;
import dev.ordinal.local.Ports;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.MemoryPlan;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.wiring.ServerSupervisor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** More than the leader takes at a time commits all the same, only later. */
class OverloadedClientIT {
  private static final Quota TWO_COMMANDS = new Quota(2, 1 << 20);
  private static final int COMMITS = 200;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatIsRefusedForOverloadIsRepeatedUntilItCommits(boolean unary) {
    try (ServerSupervisor server = narrowServer();
        OrdinalClient client =
            OrdinalClient.builder(List.of(server.server().address().toString()))
                .commitTimeout(PATIENCE)
                .unary(unary)
                .build()) {
      List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
      for (int i = 0; i < COMMITS; i++) {
        outcomes.add(client.commitAsync(put("k" + i)));
      }
      assertThat(outcomes)
          .allSatisfy(each -> assertThat(each.join()).isInstanceOf(Outcome.Committed.class));
      assertThat(client.figures().repeats()).isPositive();
      try (Stream<Row> rows = client.snapshot().scan(KeyRange.all())) {
        assertThat(rows).hasSize(COMMITS);
      }
    }
  }

  /** Deletions of ranges wait for each other, so the queue fills however slowly they arrive. */
  private static Transaction put(String key) {
    return Transaction.blind()
        .deleteRange(KeyRange.prefix("none/"))
        .put(Key.of(key), Value.of("v"))
        .build();
  }

  private ServerSupervisor narrowServer() {
    List<Integer> ports = Ports.free(2);
    NodeAddress self =
        new NodeAddress(
            new HostPort("127.0.0.1", ports.get(0)), new HostPort("127.0.0.1", ports.get(1)));
    Members members = new Members(Map.of(1, self));
    UUID cluster = UUID.randomUUID();
    Formatting.founder(folder, cluster, 1, members, Profile.SMALL);
    ServerConfig.Node node = new ServerConfig.Node(folder, 1, cluster);
    ServerConfig.Consensus usual = ServerConfig.Consensus.DEFAULT;
    ServerConfig.Consensus narrow =
        new ServerConfig.Consensus(
            usual.tick(),
            usual.timing(),
            TWO_COMMANDS,
            usual.logBytesMax(),
            usual.rates(),
            usual.threading());
    ServerConfig config =
        new ServerConfig(
                node,
                Addressing.asConfigured(new Addressing.Metrics.Nowhere()),
                narrow,
                MemoryPlan.of(Profile.SMALL),
                ServerConfig.ClientLimits.DEFAULT,
                ServerConfig.Tls.NONE)
            .withProcessors(2);
    return ServerSupervisor.start(
        config,
        (reason, failure) -> {
          throw new AssertionError(reason.toString(), failure);
        });
  }
}
