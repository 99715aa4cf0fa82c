package dev.ordinal.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.cli.OrdinalMain;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.NotCommittedException;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Row;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.server.data.UnsafeRecovery;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What followers say when another history answers at the addresses that they know. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NewHistoryIT {

  @TempDir private Path folder;

  @Test
  void subscriptionsEndAndMirrorsAndWatchLoadTheNewState() throws IOException {
    StringWriter printed = new StringWriter();
    CompletableFuture<OrdinalException> ended = new CompletableFuture<>();
    Path node = folder.resolve("store/node-1");
    try (EmbeddedStore store = EmbeddedStore.start(folder.resolve("store"), 1)) {
      put(store.client(), "kept");
      store.stopReplica(1);
      copy(node, folder.resolve("lagging"));
      store.startReplica(1);
      try (OrdinalClient client = OrdinalClient.connect(store.addresses());
          Mirror mirror = client.mirror(List.of());
          Subscription _ =
              client.subscribe(
                  client.snapshot().history(), OrderId.NONE, List.of(), endingIn(ended))) {
        var _ = mirror.awaitOrder(put(client, "gone")).join();
        CompletableFuture<Integer> watch = watch(store.addresses(), printed);
        await().until(() -> printed.toString().contains("gone = 1"));
        store.stopReplica(1);
        Files.move(node, folder.resolve("lost"));
        Files.move(folder.resolve("lagging"), node);
        var _ = new UnsafeRecovery(node).run();
        store.startReplica(1);

        HistoryId present = ended.join().newHistory().orElseThrow();
        await().until(() -> mirror.view().history().equals(present));
        assertThat(mirror.view().scan(KeyRange.all()).map(Row::key))
            .containsExactly(Key.of("kept"));
        await().until(() -> printed.toString().matches("(?s).*has a new history.*kept = 1.*"));
        assertThat(client.snapshot().history()).isEqualTo(present);
        put(client, "next");
        assertThat(watch.join()).isZero();
        assertThat(printed.toString()).containsSubsequence("has a new history", "kept", "next");
      }
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  @Test
  void aClientOfARecoveredStoreNeverReturnsToTheFormerMembers() {
    try (EmbeddedStore store = EmbeddedStore.start(folder, 3)) {
      OrderId shared = put(store.client(), "shared");
      await()
          .ignoreExceptions()
          .until(() ->
              store.client().admin().status(store.addresses().getFirst()).current().value()
                  >= shared.value());
      List.of(1, 2, 3).forEach(store::stopReplica);
      var _ = new UnsafeRecovery(folder.resolve("node-1")).run();
      store.startReplica(1);
      try (OrdinalClient client =
              OrdinalClient.builder(store.addresses())
                  .commitTimeout(Duration.ofSeconds(2))
                  .build();
          OrdinalClient unaware = OrdinalClient.connect(store.addresses().subList(1, 3))) {
        await().ignoreExceptions().untilAsserted(() -> put(client, "recovered"));
        store.stopReplica(1);
        List.of(2, 3).forEach(store::startReplica);
        await().ignoreExceptions().untilAsserted(() -> put(unaware, "abandoned"));

        await()
            .untilAsserted(() ->
                assertThatThrownBy(() -> client.admin().status(store.addresses().getLast()))
                    .hasMessageContaining("which a recovery has replaced"));
        assertThatThrownBy(() -> put(client, "astray")).isInstanceOf(NotCommittedException.class);
        assertThat(unaware.snapshot().get(Key.of("astray"))).isEmpty();

        List.of(2, 3).forEach(store::stopReplica);
        store.startReplica(1);
        await()
            .ignoreExceptions()
            .until(() -> client.snapshot().get(Key.of("recovered")).isPresent());
      }
    }
  }

  private static OrderId put(OrdinalClient client, String key) {
    return client
        .commit(Transaction.blind().put(Key.of(key), Value.of("1")).build())
        .orThrow()
        .order();
  }

  private static CompletableFuture<Integer> watch(List<String> addresses, StringWriter printed) {
    PrintWriter both = new PrintWriter(printed, true);
    String[] words = {
      "watch", "--after=0", "--count=3", "--addresses=" + String.join(",", addresses)
    };
    return CompletableFuture.supplyAsync(
        () -> OrdinalMain.commandLine().setOut(both).setErr(both).execute(words),
        Thread::startVirtualThread);
  }

  private static Subscription.Handler endingIn(CompletableFuture<OrdinalException> ended) {
    return new Subscription.Handler() {
      @Override
      public void accept(JournalRecord record) {}

      @Override
      public void onEnd(OrdinalException cause) {
        ended.complete(cause);
      }
    };
  }
}
