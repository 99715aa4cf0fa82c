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
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What followers say when another history answers at the addresses that they know. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NewHistoryIT {

  @TempDir private Path folder;

  @Test
  void subscriptionsEndAndMirrorsAndWatchLoadTheNewState() {
    StringWriter printed = new StringWriter();
    CompletableFuture<OrdinalException> ended = new CompletableFuture<>();
    try (EmbeddedStore lost = EmbeddedStore.start(folder.resolve("lost"), 1);
        EmbeddedStore restored = EmbeddedStore.start(folder.resolve("restored"), 1);
        OrdinalClient writer = OrdinalClient.connect(restored.addresses())) {
      List<String> both = List.of(lost.addresses().getFirst(), restored.addresses().getFirst());
      put(writer, "kept");
      HistoryId present = writer.snapshot().history();
      restored.stopReplica(1);
      try (OrdinalClient client = OrdinalClient.connect(both);
          Mirror mirror = client.mirror(List.of());
          Subscription _ =
              client.subscribe(
                  client.snapshot().history(), OrderId.NONE, List.of(), endingIn(ended))) {
        var _ = mirror.awaitOrder(put(client, "gone")).join();
        CompletableFuture<Integer> watch = watch(both, printed);
        await().until(() -> printed.toString().contains("gone = 1"));
        lost.stopReplica(1);
        restored.startReplica(1);

        assertThat(ended.join().newHistory()).contains(present);
        await().until(() -> mirror.view().history().equals(present));
        assertThat(mirror.view().scan(KeyRange.all()).map(Row::key))
            .containsExactly(Key.of("kept"));
        await().until(() -> printed.toString().contains("kept = 1"));
        put(writer, "next");
        assertThat(watch.join()).isZero();
        assertThat(printed.toString()).containsSubsequence("has a new history", "kept", "next");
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
              store.client().status(store.addresses().getFirst()).current().value()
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
                assertThatThrownBy(() -> client.status(store.addresses().getLast()))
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
      "watch", "--after=0", "--count=2", "--addresses=" + String.join(",", addresses)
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
