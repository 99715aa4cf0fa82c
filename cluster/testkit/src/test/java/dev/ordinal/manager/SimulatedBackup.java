package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Counter;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.testkit.Program;
import dev.ordinal.testkit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The rows of a simulated cluster at one moment, without those of leases. */
public record SimulatedBackup(SimulatedCluster cluster, List<Row> rows) {
  public static SimulatedBackup of(SimulatedCluster cluster) {
    return new SimulatedBackup(
        cluster,
        cluster
            .client()
            .snapshot()
            .scan(KeyRange.prefix("ecs/"))
            .filter(row -> !row.key().text().matches("ecs/(agents|managers|schedulers)/.*"))
            .toList());
  }

  /** Puts them back while managers and schedulers are down. The cluster must not be audited. */
  public void restore() {
    List<Program> programs =
        Stream.<Program>concat(cluster.managers().stream(), cluster.schedulers().stream()).toList();
    programs.forEach(Program::crash);
    cluster.advance(Duration.ofMillis(100)); // Their last transactions arrive.
    cluster.loop().announce("the store is restored");
    commit(of(cluster).rows.stream().map(row -> Operation.delete(row.key())));
    commit(
        rows.stream()
            .map(row ->
                row.content() instanceof Counter counter
                    ? Operation.createCounter(row.key(), counter)
                    : Operation.put(row.key(), row.value())));
    programs.forEach(Program::restart);
    cluster.advance(Duration.ofSeconds(15));
  }

  private void commit(Stream<Operation> writes) {
    Transaction.Builder all = Transaction.blind();
    writes.forEach(write -> all.operation(write.asBlind()));
    assertThat(cluster.client().commit(all.build()).isCommitted()).isTrue();
  }

  /** Does what {@code cluster stop-unknown} does. */
  public static void stopUnknownTasks(SimulatedCluster cluster) {
    var _ = StopUnknownVerb.stop(cluster.store(), cluster.name(), List.of());
  }
}
