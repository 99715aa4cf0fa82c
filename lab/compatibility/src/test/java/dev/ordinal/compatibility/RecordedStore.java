package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.journal.backup.Beginnings;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.local.Digests;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import dev.ordinal.proto.backup.v1.StateDigest;
import dev.ordinal.server.backup.RestorePlan;
import dev.ordinal.server.testing.SavedStore;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.testsupport.TestDefaults;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Starts this build on a store that a release has stopped or killed, and checks its data. */
final class RecordedStore {
  private final Path folder;

  private RecordedStore(Path folder) {
    this.folder = folder;
  }

  /** Takes the unpacked store, and its release's name. The exit code is 0 if all checks pass. */
  public static void main(String[] arguments) throws Exception {
    // Threads of a failed check must not keep this JVM alive.
    Thread.currentThread()
        .setUncaughtExceptionHandler((_, failure) -> {
          failure.printStackTrace();
          System.exit(1);
        });
    TestDefaults.apply();
    RecordedStore store = new RecordedStore(Path.of(arguments[0]));
    if (Files.exists(store.folder.resolve(PastCrash.DIGEST))) {
      store.checkReplay();
    } else {
      store.check(Release.named(arguments[1]));
    }
    System.exit(0);
  }

  /** The digest covers the effects of every commit, so it differs if any verdict does. */
  private void checkReplay() throws Exception {
    List<String> written = Files.readAllLines(folder.resolve(Past.ROWS));
    long last = Past.orderOf(written.getLast());
    try (LocalCluster store = PastCrash.open(Scope.CURRENT.replicas(), folder);
        OrdinalClient client = Store.connect(store.addresses())) {
      assertThat(Past.rows(client, last)).isEqualTo(written);
      assertThat(PastCrash.digest(client, last))
          .isEqualTo(Files.readString(folder.resolve(PastCrash.DIGEST)));
      commit(client);
    }
  }

  private static void commit(OrdinalClient client) {
    client.commit(Transaction.blind().put(Key.of("new"), Value.of("row")).build()).orThrow();
  }

  private void check(Release release) throws Exception {
    List<String> written = Files.readAllLines(folder.resolve(Past.ROWS));
    long last = Past.orderOf(written.getLast());
    try (LocalCluster cluster = Past.open(Scope.CURRENT.replicas(), folder);
        OrdinalClient client = Store.connect(cluster.addresses())) {
      await()
          .atMost(Duration.ofMinutes(2))
          .ignoreExceptions()
          .until(() ->
              cluster.addresses().stream()
                  .map(address -> client.admin().status(address).featureLevel())
                  .allMatch(FeatureLevel.NEWEST.version()::equals));
      commit(client);
      List<String> found = new ArrayList<>();
      for (long order = 1; order <= last; order++) {
        found.addAll(Past.rows(client, order));
      }
      assertThat(found).isEqualTo(written);
      Path settings = folder.resolve(Past.SETTINGS);
      if (Files.exists(settings)) {
        assertThat(Past.settings(client)).isEqualTo(Files.readAllLines(settings));
      }
      OrderId now = client.snapshot().order();
      assertThat(Digests.at(client, cluster.addresses(), now, Duration.ofMinutes(1)).values())
          .as("digests of the replicas")
          .containsOnly(client.admin().status(cluster.addresses().getFirst(), now).digest());
      restoresWhole(
          release, cluster, client, written.stream().filter(row -> row.startsWith(last + " ")));
    }
  }

  /** A restored store has the rows that the release wrote, and the leases, policy and rules. */
  private void restoresWhole(
      Release release, LocalCluster source, OrdinalClient ofSource, Stream<String> rows) {
    ManagedChannel channel =
        Grpc.newChannelBuilder(source.addresses().getFirst(), InsecureChannelCredentials.create())
            .build();
    SavedStore saved;
    try {
      saved = SavedStore.of(channel);
      ofSource.commit(Transaction.blind().delete(Key.of("new")).build()).orThrow();
      saved.catchUp(channel);
      if (!release.hasBackup()) {
        // The release's own records have no side effects, so nothing follows from before them.
        SavedStore older = new SavedStore(saved.base(), List.of(ChangeBatch.getDefaultInstance()));
        assertThatThrownBy(() -> older.catchUp(channel)).hasMessageContaining("take a new base");
      }
    } finally {
      channel.shutdownNow();
    }
    try (TestCluster restored =
            TestCluster.startOn(folder.resolve("restored"), 1, made -> restore(saved, made));
        OrdinalClient client = Store.connect(restored.addresses())) {
      assertThat(Past.rows(client, saved.end() + Beginnings.ORDER_MARGIN))
          .map(Past::withoutOrder)
          .isEqualTo(rows.map(Past::withoutOrder).toList());
      assertThat(Past.settings(client))
          .isEqualTo(
              Past.settings(ofSource).stream().filter(it -> !it.startsWith("hold")).toList());
      StateDigest digest = SavedStore.of(restored.channel(1)).digest();
      assertThat(digest.getLeases()).isEqualTo(saved.digest().getLeases()).isPositive();
    }
  }

  private static void restore(SavedStore saved, TestCluster made) {
    Map<Integer, Path> folders = Map.of(1, made.dir(1));
    var _ =
        saved.restore(
            new RestorePlan(made.id(), made.members(), folders, null, saved.end(), saved.end()));
  }
}
