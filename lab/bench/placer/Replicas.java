import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import module java.base;

/** The store that the programs in this folder measure. */
final class Replicas {
  private static final int MACHINES_IN_COMMIT = 100;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private Replicas() {}

  /** Three replicas. With this program's class path, they would start without their AOT cache. */
  static LocalCluster start(String folder) throws InterruptedException {
    String script = Launcher.ofThisProgram().words().getFirst();
    return LocalCluster.start(
        new Launcher(List.of("env", "-u", "ORDINAL_PATCH", script), List.of()),
        LocalCluster.Layout.onFreePorts(Path.of(folder, "store"), 3),
        true);
  }

  /** A long pause of the store is a result, and must not end the measurement. */
  static OrdinalClient connect(LocalCluster cluster) {
    return OrdinalClient.builder(cluster.addresses())
        .commitTimeout(PATIENCE)
        .readTimeout(PATIENCE)
        .build();
  }

  /** Commits what {@code writes} adds for each number from 0 until {@code count}. */
  static void create(OrdinalClient client, int count, ObjIntConsumer<Transaction.Builder> writes) {
    for (int from = 0; from < count; from += MACHINES_IN_COMMIT) {
      Transaction.Builder transaction = Transaction.blind();
      IntStream.range(from, Math.min(count, from + MACHINES_IN_COMMIT))
          .forEach(number -> writes.accept(transaction, number));
      client.commit(transaction.build()).orThrow();
    }
  }
}
