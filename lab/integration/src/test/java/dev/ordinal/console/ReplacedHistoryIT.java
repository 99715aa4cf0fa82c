package dev.ordinal.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.manager.testing.DirectApi;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new history may use the same order IDs again. The console shows nothing of the lost one. */
class ReplacedHistoryIT {
  private static final int LOST = 1111;
  private static final int NEXT = 2222;

  @TempDir private Path folder;

  @Test
  void theHistoryOfAKeyHasTheLabelsOfTheNewHistory() {
    assertFollows("key?key=k", (_, _) -> {}, "\"mark\":\"%d\"");
  }

  @Test
  void aPastClusterIsThatOfTheNewHistory() {
    assertFollows(
        "fleet?cluster=default",
        (api, mark) -> {
          api.call("CreateCluster", "{}");
          String _ = api.addInstance("default", "a", mark);
        },
        "\"total\":%d");
  }

  /** Fills two stores alike but for a mark, and replaces the first by the second. */
  private void assertFollows(String request, BiConsumer<DirectApi, Integer> fill, String shown) {
    try (EmbeddedStore lost = EmbeddedStore.start(folder.resolve("lost"), 1);
        EmbeddedStore next = EmbeddedStore.start(folder.resolve("next"), 1)) {
      long order = fill(lost, LOST, fill);
      assertThat(fill(next, NEXT, fill)).isEqualTo(order);
      String past = "/api/" + request + "&at=" + order;
      next.stopReplica(1);
      List<String> both = List.of(lost.addresses().getFirst(), next.addresses().getFirst());
      try (Console console = Console.local(both, 0);
          Visitor visitor = new Visitor(console)) {
        await()
            .untilAsserted(
                () -> assertThat(visitor.get(past).body()).contains(shown.formatted(LOST)));
        String lostId = historyId(visitor);

        lost.stopReplica(1);
        next.startReplica(1);

        // The browser reads a past page again only when this changes.
        await()
            .untilAsserted(
                () -> assertThat(historyId(visitor)).isNotIn(lostId, HistoryId.ANY.toString()));
        await()
            .untilAsserted(
                () -> assertThat(visitor.get(past).body()).contains(shown.formatted(NEXT)));
      }
    }
  }

  private static String historyId(Visitor visitor) {
    return visitor.view("pulse").path("historyId").asString();
  }

  /** Returns the order ID after the filling. A later change of the clusters makes it a past one. */
  private static long fill(EmbeddedStore store, int mark, BiConsumer<DirectApi, Integer> fill) {
    try (DirectApi api = new DirectApi(store.addresses())) {
      fill.accept(api, mark);
      Transaction marked =
          Transaction.blind().put(Key.of("k"), Value.of("v")).label("mark", "" + mark).build();
      long order = api.client().commit(marked).orThrow().order().value();
      api.define("later", 8);
      return order;
    }
  }
}
